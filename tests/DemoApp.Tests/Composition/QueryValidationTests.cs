using System.Text;
using System.Text.Json.Nodes;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Composition;

public sealed class QueryValidationTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    // These bodies name a cluster that does not exist, so a request that reaches its endpoint gets 422 and changes nothing.
    private const string Break = """{"kind":"break","clusters":["x","y"]}""";
    private const string Story = """{"kind":"story","cluster":"x","pause":20}""";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("operations?validateOnyl=true", Break, "Write ?validateOnly=true")]
    [InlineData("operations?dry-rnu", Break, "Write ?validateOnly=true")]
    [InlineData("operations?preveiw=1", Break, "Write ?validateOnly=true")]
    [InlineData("operations/1/cancel?dryRn=1", "", "This request has none.")]
    [InlineData("operations?time_limit=5s", Break, "\"timeLimit\":\"5s\"")]
    [InlineData("operations?cluster=z", Break, "\"clusters\":[\"z\"]")]
    [InlineData("operations?repeat", Story, "\"repeat\":true")]
    [InlineData("lessons/lose-one-pod?cluster=x", "", "\"cluster\":\"x\"")]
    [InlineData("sites/demo-clustera/cart?quantity=3", """{"product":"mug","quantity":2}""", "\"quantity\":3")]
    public async Task Parameter_ThatWouldBeMisread_IsRefusedWithWhatToWrite(string path, string body, string advice)
    {
        var (status, detail) = await PostAsync(path, body);

        Assert.Equal(400, status);
        Assert.Contains(advice, detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("operations?_=1767225600&api-version=1", Break)]
    [InlineData("operations?play=1&try=2&review=3&validated=4&rerun=5&textOnly=6&loop=7", Break)]
    [InlineData("operations?validateOnyl=false&dryRun=none", Break)]
    [InlineData("operations?kind=break&cluster=x&clusters=x,y&confirm=", Break)]
    [InlineData("operations?service=pipeline", Break)]
    [InlineData("operations?pause=PT20S", Story)]
    [InlineData("operations?pause=20&repeat=false", Story)]
    [InlineData("operations/plan?timeLimit=5s", Break)]
    [InlineData("sites/demo-clustera/cart?quantity=1", """{"product":"x"}""")]
    public async Task Parameter_ThatLosesNothing_IsIgnored(string path, string body) =>
        Assert.Equal(422, (await PostAsync(path, body)).Status);

    [Fact]
    public async Task Body_ThatIsMalformed_IsReportedByTheEndpoint() =>
        Assert.Contains("not valid JSON", (await PostAsync("operations?kind=break", "{")).Detail, StringComparison.Ordinal);

    private async Task<(int Status, string? Detail)> PostAsync(string path, string body)
    {
        using var client = program.Client(presenter: true);
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        using var response = await client.PostAsync(new Uri($"/api/v1/{path}", UriKind.Relative), content, Ct);
        return ((int)response.StatusCode, (string?)JsonNode.Parse(await response.Content.ReadAsStringAsync(Ct))!["detail"]);
    }
}
