using System.Net.Http.Json;
using System.Text;
using DemoApp.Tests.Auth;
using DemoApp.Tests.Platform.Fuzzing;
using DemoApp.Tests.Running;
using Microsoft.Net.Http.Headers;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Sends a request at each limit of docs/limits.md, and one just beyond it. The figures are the page's, not the code's.</summary>
public sealed class RequestLimitsTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const string Json = "application/json";
    private const string Form = "application/x-www-form-urlencoded";
    private const string Cart = "/api/v1/sites/demo-clustera/cart";
    private const string Plan = "/api/v1/operations/plan";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(8 * 1024, 200)]
    [InlineData((8 * 1024) + 1, 414)]
    public async Task RequestLine_MayHave8KiB(int length, int status)
    {
        const string End = " HTTP/1.1\r\n";

        Assert.Equal(status, await SendRawAsync("GET /livez?q=".PadRight(length - End.Length, 'a') + End + "Host: localhost\r\n"));
    }

    [Theory]
    [InlineData(64 * 1024, 200)]
    [InlineData((64 * 1024) + 1, 431)]
    public async Task Headers_MayHave64KiB(int length, int status) => Assert.Equal(
        status, await SendRawAsync("GET /livez HTTP/1.1\r\n" + "Host: localhost\r\nCookie: other=".PadRight(length - 2, 'a') + "\r\n"));

    [Theory]
    [InlineData(100, 200)]
    [InlineData(101, 431)]
    public async Task Headers_MayBe100(int count, int status)
    {
        var others = Enumerable.Range(1, count - 1).Select(n => $"X-{n}: a\r\n");

        Assert.Equal(status, await SendRawAsync($"GET /livez HTTP/1.1\r\nHost: localhost\r\n{string.Concat(others)}"));
    }

    [Theory]
    [InlineData(Cart, """{"product":"mug"}""", 413)]
    [InlineData(Plan, """{"kind":"reset"}""", 400)]
    public async Task Body_MayHave64KiB(string path, string body, int refusal)
    {
        Assert.Equal(200, (await PostAsync(path, Json, body.PadLeft(64 * 1024))).Status);
        Assert.Equal(refusal, (await PostAsync(path, Json, body.PadLeft((64 * 1024) + 1))).Status);
    }

    /// <summary>No request has nested fields, so only the reason for the 400 differs.</summary>
    [Theory]
    [InlineData(64, false)]
    [InlineData(65, true)]
    public async Task Json_MayHave64Levels(int levels, bool isTooDeep)
    {
        var (status, text) = await PostAsync(Plan, Json, $$"""{"x":{{new string('[', levels - 1)}}{{new string(']', levels - 1)}}}""");

        Assert.Equal((400, isTooDeep), (status, text.Contains("more than 64 levels", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(1024, 2048, 303)]
    [InlineData(1025, 2048, 400)]
    [InlineData(1024, 2049, 400)]
    public async Task Form_MayHave1024Fields_WithNamesOf2048Characters(int fields, int nameLength, int status)
    {
        string[] form = ["product=mug", $"{new string('k', nameLength)}=1", .. Enumerable.Range(3, fields - 2).Select(n => $"f{n}=1")];

        Assert.Equal(status, (await PostAsync("/sites/demo-clustera/cart", Form, string.Join('&', form))).Status);
    }

    /// <summary>The cluster does not exist, so a request whose key is accepted gets 422 and starts nothing.</summary>
    [Theory]
    [InlineData(200, 422)]
    [InlineData(201, 400)]
    public async Task KeyOfAnOperation_MayHave200Characters(int length, int status) => Assert.Equal(
        status, (await PostAsync("/api/v1/operations", Json, """{"kind":"break","cluster":"x"}""", new string('k', length))).Status);

    [Theory]
    [InlineData("AZaz09-_.", 64, 200)]
    [InlineData("AZaz09-_.", 65, 422)]
    [InlineData("a:b", 3, 422)]
    public async Task KeyOfACart_MayHave64PlainCharacters(string start, int length, int status) =>
        Assert.Equal(status, (await PostAsync(Cart, Json, """{"product":"mug"}""", start.PadRight(length, 'k'))).Status);

    [Theory]
    [InlineData(99, 200)]
    [InlineData(100, 422)]
    public async Task Quantity_MayBe99(int quantity, int status) =>
        Assert.Equal(status, (await PostAsync(Cart, Json, $$"""{"product":"mug","quantity":{{quantity}}}""")).Status);

    [Theory]
    [InlineData(3600, 200)]
    [InlineData(3601, 422)]
    public async Task RefreshInterval_MayBe3600Seconds(int seconds, int status)
    {
        using var client = program.Client(presenter: true);

        using var response = await client.PutAsJsonAsync("/api/v1/audience/refresh", new { seconds }, Ct);

        Assert.Equal(status, (int)response.StatusCode);
    }

    [Theory]
    [InlineData("0.999", 400)]
    [InlineData("1", 200)]
    [InlineData("3600", 200)]
    [InlineData("3600.001", 400)]
    public async Task TimeLimit_MayBeFromASecondToAnHour(string seconds, int status)
    {
        var limit = $"\"cluster\":\"demo-clustera\",\"timeLimit\":{seconds}";

        Assert.Equal(status, (await PostAsync(Plan, Json, $$"""{"kind":"break","then":"repair",{{limit}}}""")).Status);
        Assert.Equal(status, (await PostAsync(Plan, Json, $$"""{"kind":"fault","fault":"slow",{{limit}}}""")).Status);
    }

    [Theory]
    [InlineData("one line", 200, 200)]
    [InlineData("one line", 201, 400)]
    [InlineData("two\nlines", 9, 400)]
    public async Task ReasonForAStop_MayBeOneLineOf200Characters(string start, int length, int status)
    {
        using var client = program.Client(presenter: true);

        using var response = await client.PostAsJsonAsync("/api/v1/operations/stop", new { reason = start.PadRight(length, 'r') }, Ct);
        using var lifted = await client.SendAsync(HttpMethod.Delete, "/api/v1/operations/stop");

        Assert.Equal(status, (int)response.StatusCode);
    }

    [Fact]
    public async Task SignIn_WithoutUse_Lasts12Hours()
    {
        using var client = program.Client();
        var before = TimeProvider.System.GetUtcNow();

        using var response = await client.SignInAsync(RunningApplication.Passcode);

        // A cookie's expiry is rounded down to a second.
        var expires = SetCookieHeaderValue.Parse(response.Given(SignInCalls.Cookie)).Expires!.Value;
        Assert.InRange(expires.AddHours(-12), before.AddSeconds(-1), TimeProvider.System.GetUtcNow());
    }

    private async Task<int> SendRawAsync(string head) =>
        (await RawHttp.AskAsync(program.Address, Encoding.ASCII.GetBytes(head + "\r\n"), Ct)).Status;

    private async Task<(int Status, string Text)> PostAsync(string path, string type, string body, string? key = null)
    {
        using var client = program.Client(presenter: true);
        using var content = new StringContent(body, null, type);
        using var response = await client.SendAsync(HttpMethod.Post, path, content, key is null ? [] : [("Idempotency-Key", key)]);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync(Ct));
    }
}
