using System.Text;
using System.Text.Json.Nodes;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

public sealed class ApiValidationTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const string Json = "application/json";

    // This body names clusters that do not exist, so a request that reaches its endpoint gets 422 and changes nothing.
    private const string Break = """{"kind":"break","clusters":["x","y"]}""";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("operations?simulation=true", Break, "'simulation'. If it is a field, send it in the JSON body. To get only the plan, write")]
    [InlineData("operations?validateOnyl=false", Break, "'validateOnyl'.")]
    [InlineData("operations?dryRun=false&timeLimit=5s", Break, "'timeLimit'.")]
    [InlineData("operations?key=a-header", Break, "'key'.")]
    [InlineData("operations/1/cancel?id=2", "", "'id'.")]
    [InlineData("sites/demo-clustera/cart?quantity=3", """{"product":"mug"}""", "'quantity'.")]
    public async Task Parameter_ThatIsNotDeclared_IsRefusedByName(string path, string body, string advice)
    {
        var (status, detail) = await SendAsync("POST", path, body);

        Assert.Equal(400, status);
        Assert.StartsWith($"Nothing was done: this call has no query parameter {advice}", detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("operations?validateonly=false")]
    [InlineData("operations?dry-run=none&plan=0")]
    public async Task DryRun_ThatIsSwitchedOff_ReachesTheEndpoint(string path) =>
        Assert.Equal(422, (await SendAsync("POST", path, Break)).Status);

    [Theory]
    [InlineData("operations", """{"kind":"break","clusters":["x"],"Clusters":["y"]}""", "The body has the field 'clusters' more than once.")]
    [InlineData("operations/stop", """{"reason":"x","simulation":true}""", "There is no field 'simulation'. Use only reason.")]
    [InlineData("operations/1/undo", """{"dryRun":true}""", "There is no field 'dryRun'. This call takes no body.")]
    [InlineData("operations/1/undo", "'{dryRun:true}'", "This call takes no body. It has no double quotes.")]
    [InlineData("operations/1/undo", """{"dryRun":true}""", "This call takes no body.", "application/x-www-form-urlencoded")]
    public async Task Body_ThatWouldBeMisread_IsRefused(string path, string body, string advice, string type = Json)
    {
        var (status, detail) = await SendAsync("POST", path, body, type);

        Assert.Equal(400, status);
        Assert.StartsWith(advice, detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    public async Task Body_ThatSaysNothing_ReachesAnEndpointWithoutOne(string body) =>
        Assert.Equal(404, (await SendAsync("POST", "strategies/none", body)).Status);

    [Theory]
    [InlineData("?simulation=true", "")]
    [InlineData("", "{")]
    [InlineData("", """{"simulation":true}""")]
    [InlineData("", """{"cluster":"a","cluster":"b"}""")]
    public async Task EveryCallThatChanges_RefusesWhatItDoesNotDeclare(string query, string body)
    {
        using var client = program.Client();
        var document = JsonNode.Parse(await client.GetStringAsync("/swagger/v1/swagger.json", Ct))!;
        var calls = (
            from path in document["paths"]!.AsObject()
            from method in path.Value!.AsObject()
            where method.Key != "get" && path.Key.StartsWith("/api/v1/", StringComparison.Ordinal)
            select (Method: method.Key.ToUpperInvariant(), Path: path.Key["/api/v1/".Length..])).ToList();
        Assert.True(calls.Count > 15);

        foreach (var (method, path) in calls)
        {
            var known = path.Replace("{cluster}", "demo-clustera", StringComparison.Ordinal)
                .Replace("lessons/{id}", "lessons/lose-one-pod", StringComparison.Ordinal);
            Assert.Equal((path, 400), (path, (await SendAsync(method, known + query, body)).Status));
        }
    }

    [Fact]
    public async Task Read_IgnoresAnUnknownParameter()
    {
        using var client = program.Client();

        using var response = await client.GetAsync("/api/v1/clusters?_=1767225600", Ct);

        Assert.Equal(200, (int)response.StatusCode);
    }

    private async Task<(int Status, string? Detail)> SendAsync(string method, string path, string body, string type = Json)
    {
        using var client = program.Client(presenter: true);
        using var request = new HttpRequestMessage(new(method), $"/api/v1/{path}") { Content = new StringContent(body, Encoding.UTF8, type) };
        using var response = await client.SendAsync(request, Ct);
        return ((int)response.StatusCode, (string?)JsonNode.Parse(await response.Content.ReadAsStringAsync(Ct))!["detail"]);
    }
}
