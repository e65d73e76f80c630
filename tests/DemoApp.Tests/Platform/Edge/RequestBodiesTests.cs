using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using DemoApp.Tests.Auth;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

/// <summary>Bodies beyond a limit or without sense: the caller's mistake, at every address that takes one.</summary>
public sealed class RequestBodiesTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const string Form = "application/x-www-form-urlencoded";
    private const string Cart = "/sites/demo-clustera/cart";
    private const string CartApi = "/api/v1/sites/demo-clustera/cart";
    private const string Operations = "/api/v1/operations";
    private const string SignIn = "/admin/sign-in";

    [Theory]
    [InlineData(Cart)]
    [InlineData(SignIn)]
    [InlineData("/nowhere")]
    public async Task Form_BeyondALimitOrCutOff_IsRefusedWithTheLimit(string path)
    {
        var fields = string.Join('&', Enumerable.Range(0, 1100).Select(n => $"f{n}=v"));
        foreach (var (type, body) in new[]
        {
            (Form, fields), (Form, $"{new string('k', 3000)}=1"), ("multipart/form-data", "x"), ("multipart/form-data; boundary=x", "--x\r\nContent-"),
        })
        {
            var (status, text) = await PostAsync(path, type, body);
            Assert.Equal(400, status);
            Assert.Contains("at most 1,024 fields, with names of up to 2,048 characters", text, StringComparison.Ordinal);
        }
        Assert.Empty(program.Errors);
    }

    [Theory]
    [InlineData("/api/v1/operations", "application/json; charset=x-none", 415, "Send UTF-8")]
    [InlineData("/api/v1/sites/demo-clustera/cart", "application/json; charset=\"x-none\"", 415, "Send UTF-8")]
    [InlineData("/api/v1/operations", "application/json; charset=utf-7", 415, "Send UTF-8")]
    [InlineData("/api/v1/operations/stop", "application/json; charset=utf-16", 415, "Send UTF-8")]
    [InlineData("/api/v1/operations", "application/json; charset=iso-8859-1", 415, "Send UTF-8")]
    [InlineData("/api/v1/operations", "text/plain", 415, "Send JSON")]
    [InlineData("/api/v1/operations?validateOnly=off", "application/json", 400, "It must be true or false")]
    [InlineData("/api/v1/sites/demo-clustera/cart", "text/plain", 415, "Send JSON")]
    public async Task Body_OfAnotherKind_IsRefusedWithWhatToSend(string path, string type, int expected, string advice)
    {
        var (status, text) = await PostAsync(path, type, """{"kind":"reset","product":"mug"}""");
        Assert.Equal(expected, status);
        Assert.Contains(advice, text, StringComparison.Ordinal);
        Assert.Empty(program.Errors);
    }

    [Theory]
    [InlineData(Operations, """{"kind":"killPods","pods":"two"}""", "pods must be a whole number within its allowed range.")]
    [InlineData(Operations, """{"kind":"break","Clusters":"demo-clustera"}""", "clusters must be an array of strings.")]
    [InlineData(Operations, """{"kind":"break","clusters":[1]}""", "clusters must be an array of strings.")]
    [InlineData(Operations, """{"kind":"story","repeat":"yes"}""", "repeat must be true or false.")]
    [InlineData(Operations, """{"kind":"break","timeLimit":true}""", "timeLimit is invalid. A duration must be")]
    [InlineData(Operations, "{kind:break}", "The body is not valid JSON: see line 1, column 2.")]
    [InlineData(Operations, "[]", "The body must be a JSON object. Its fields are: kind, clusters, ")]
    [InlineData(CartApi, """{"product":7}""", "product must be a string.")]
    [InlineData(CartApi, """{"product":"mug","quantity":1.5}""", "quantity must be a whole number within its allowed range.")]
    [InlineData(CartApi, "null", "The body must be a JSON object. Its fields are: product, quantity.")]
    [InlineData(CartApi, "", "The body must be a JSON object. Its fields are: product, quantity.")]
    public async Task Json_WithAMistake_NamesTheField(string path, string body, string detail)
    {
        var (status, text) = await PostAsync(path, "application/json", body);

        Assert.Equal(400, status);
        Assert.StartsWith(detail, (string?)JsonNode.Parse(text)!["detail"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("APPLICATION/JSON;CHARSET=UTF-8")]
    [InlineData("application/json; charset=\"utf-8\"")]
    [InlineData("application/json ; version=1 ;\tcharset=\"UTF\\-8\"")]
    [InlineData("application/json; charset=")]
    [InlineData("application/json; charset=utf8;")]
    [InlineData("application/json; charset=\"\"")]
    public async Task Json_InAnySpellingOfItsContentType_IsRead(string type)
    {
        var plan = await PostAsync($"{Operations}/plan", type, """{"kind":"reset"}""");
        var cart = await PostAsync(CartApi, type, """{"product":"mug"}""");

        Assert.Equal((200, 200), (plan.Status, cart.Status));
    }

    [Theory]
    [InlineData(Operations, "{kind:break,cluster:demo-clustera}", true)]
    [InlineData(Operations, "'{kind:break,cluster:demo-clustera}'", true)]
    [InlineData(CartApi, "{product:mug}", true)]
    [InlineData(Operations, """{"kind":break}""", false)]
    [InlineData(Operations, "{}", false)]
    public async Task Json_Refused_BlamesTheShellOnlyIfItsQuotesAreGone(string path, string body, bool blamesShell)
    {
        var (status, text) = await PostAsync(path, "application/json", body);

        Assert.Equal((400, blamesShell), (status, text.Contains("your shell", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(Operations, "application/json", 400)]
    [InlineData(CartApi, "application/json", 413)]
    [InlineData(Cart, Form, 413)]
    public async Task Body_TooLarge_NamesTheLimit(string path, string type, int expected)
    {
        var (status, text) = await PostAsync(path, type, new string('a', 70_000));

        Assert.Equal((expected, "The body is larger than 64 KiB."), (status, (string?)JsonNode.Parse(text)!["detail"]));
    }

    [Fact]
    public async Task Kind_Failover_IsToldOfFederate()
    {
        var (status, text) = await PostAsync(Operations, "application/json", """{"kind":"failover"}""");

        Assert.Equal(422, status);
        Assert.Contains("The kind that fails over is federate.", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Json_NestedTooDeeply_NamesTheLimit()
    {
        var body = "{\"x\":" + new string('[', 200) + new string(']', 200) + "}";

        var (status, text) = await PostAsync(Operations, "application/json", body);

        Assert.Equal(400, status);
        Assert.Contains("more than 64 levels", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Path_UnknownBelowApi_PointsToSwagger()
    {
        using var client = program.Client();

        using var response = await client.SendAsync(HttpMethod.Get, "/api/v1/nowhere");
        var text = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Contains("/swagger", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task QueryParameter_OfAnotherType_IsNamed()
    {
        using var client = program.Client();

        using var answer = await client.SendAsync(HttpMethod.Get, "/api/v1/audience?tiles=many");

        Assert.Equal(
            "tiles is 'many'. It must be a whole number within its allowed range.",
            (string?)JsonNode.Parse(await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!["detail"]);
    }

    [Theory]
    [InlineData("90s", 200)]
    [InlineData("5m", 200)]
    [InlineData("2h", 400)]
    [InlineData("00:30", 400)]
    public async Task TimeLimit_WithAUnit_IsRead(string limit, int expected)
    {
        var body = $$"""{"kind":"break","clusters":["demo-clustera"],"timeLimit":"{{limit}}","then":"repair"}""";

        var (status, _) = await PostAsync($"{Operations}?validateOnly=true", "application/json", body);

        Assert.Equal(expected, status);
    }

    [Fact]
    public async Task Cookies_OfOtherPrograms_NeitherBlockThePageNorHideTheSession()
    {
        using var client = program.Client();
        var session = await client.CookieAsync();
        var others = string.Concat(Enumerable.Range(0, 12).Select(n => $"other{n}={new string('a', 3600)}; "));
        using var browser = new HttpClient(
            new SocketsHttpHandler { UseCookies = false, RequestHeaderEncodingSelector = (_, _) => Encoding.Latin1 });
        browser.BaseAddress = program.Address;

        Assert.True(await browser.IsPresenterAsync($$"""{{others}}json={"a": [1, 2]}; name=Jörg; nameless; {{session}}"""));
    }

    [Fact]
    public async Task SignIn_BesideAnotherCopy_LeavesItsCookiesAlone()
    {
        var jar = new CookieContainer();
        jar.Add(program.Address, new Cookie(SignInCalls.Cookie, "of-the-other-copy"));
        jar.Add(program.Address, new Cookie("demoapp-browser", "of-the-other-copy", SignIn));
        using var browser = new HttpClient(new SocketsHttpHandler { CookieContainer = jar, AllowAutoRedirect = false });
        browser.BaseAddress = program.Address;

        (await browser.SignInAsync(RunningApplication.Passcode)).Dispose();
        Assert.Contains(
            "true", await browser.GetStringAsync("/api/v1/me", TestContext.Current.CancellationToken), StringComparison.Ordinal);
        (await browser.SendAsync(HttpMethod.Post, "/admin/sign-out")).Dispose();

        Assert.Contains(
            "false", await browser.GetStringAsync("/api/v1/me", TestContext.Current.CancellationToken), StringComparison.Ordinal);
        Assert.Equal(
            ["demoapp-browser", SignInCalls.Cookie],
            jar.GetAllCookies().Where(cookie => cookie.Value == "of-the-other-copy").Select(cookie => cookie.Name).Order());
    }

    private async Task<(int Status, string Text)> PostAsync(string path, string type, string body)
    {
        using var client = program.Client(presenter: true);
        using var content = new StringContent(body);
        content.Headers.ContentType = null;
        content.Headers.TryAddWithoutValidation("Content-Type", type);
        using var answer = await client.SendAsync(HttpMethod.Post, path, content, ("Accept", "application/json"));
        return ((int)answer.StatusCode, await answer.Content.ReadAsStringAsync());
    }
}
