using System.Net;
using System.Net.WebSockets;
using System.Text;
using DemoApp.Tests.Auth.Access;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Auth;

/// <summary>A page of another site in the presenter's browser: it may send requests, and the cookie might ride along.</summary>
public sealed class OtherSitesTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private static readonly (string Name, string Value)[] Marks =
    [
        ("Origin", "https://evil.example"), ("Origin", "null"), ("Origin", "http://127.0.0.1:1"), ("Origin", "garbage"),
        ("Sec-Fetch-Site", "cross-site"), ("Sec-Fetch-Site", "same-site"),
    ];

    /// <summary>Whatever changes something: every row that does not merely read.</summary>
    public static TheoryData<string, string> Changes => [.. AccessTable.Rows
        .Where(row => row.Method is "POST" or "PUT" or "DELETE").Select(row => (row.Method, row.Address))];

    [Theory]
    [MemberData(nameof(Changes))]
    public async Task Change_FromAnotherSitesPage_IsRefusedInSpiteOfTheCookie(string method, string address)
    {
        using var client = program.Client();
        var cookie = await client.CookieAsync();
        var json = AccessTable.Rows.First(row => (row.Method, row.Address) == (method, address)).Body ?? "{}";
        var shop = address.Contains("/cart", StringComparison.Ordinal);
        foreach (var mark in Marks.Where(mark => !shop || mark.Value != "same-site"))
        {
            using var body = address.StartsWith("/api", StringComparison.Ordinal) || address == "/mcp"
                ? new StringContent(json, Encoding.UTF8, "application/json")
                : new StringContent("passcode=" + RunningApplication.Passcode, Encoding.UTF8, "application/x-www-form-urlencoded");
            using var answer = await client.SendAsync(new(method), address, body, ("Cookie", cookie), mark);
            Assert.True(answer.StatusCode == HttpStatusCode.Forbidden, $"{method} {address} with {mark}: {(int)answer.StatusCode}");
            Assert.Null(answer.Given(SignInCalls.Cookie));
        }
        Assert.True(await client.IsPresenterAsync(cookie));
    }

    [Theory]
    [InlineData("https://evil.example", HttpStatusCode.Forbidden)]
    [InlineData("null", HttpStatusCode.Forbidden)]
    [InlineData(null, HttpStatusCode.SwitchingProtocols)]
    [InlineData("own", HttpStatusCode.SwitchingProtocols)]
    public async Task WebSocket_OpenedByAPage_IsForThisSitesOnly(string? origin, HttpStatusCode expected)
    {
        using var socket = new ClientWebSocket();
        if (origin is not null)
        {
            socket.Options.SetRequestHeader("Origin", origin == "own" ? program.Address.GetLeftPart(UriPartial.Authority) : origin);
        }
        socket.Options.CollectHttpResponseDetails = true;
        var address = new UriBuilder(program.Address) { Scheme = "ws", Path = "/hubs/live" }.Uri;
        var connecting = socket.ConnectAsync(address, TestContext.Current.CancellationToken);
        if (expected == HttpStatusCode.SwitchingProtocols)
        {
            await connecting;
            return;
        }
        await Assert.ThrowsAsync<WebSocketException>(() => connecting);
        Assert.Equal(expected, socket.HttpStatusCode);
    }

    [Fact]
    [CiTier]
    public async Task Answers_ToAnotherSitesPage_MayNotBeReadByIt()
    {
        using var client = program.Client();
        foreach (var row in AccessTable.Rows.Where(row => row.Method == "GET"))
        {
            using var answer = await client.SendAsync(HttpMethod.Get, row.Address, null, ("Origin", "https://evil.example"));
            Assert.DoesNotContain(answer.Headers, header => header.Key.StartsWith("Access-Control", StringComparison.OrdinalIgnoreCase));
        }
    }

    [Theory]
    [InlineData("same-origin", HttpStatusCode.OK)]
    [InlineData("same-site", HttpStatusCode.Forbidden)]
    public async Task Cookie_BehindBasicAuthentication_CountsOnlyForOwnPages(string site, HttpStatusCode expected)
    {
        using var client = program.Client();
        client.DefaultRequestHeaders.Authorization = new("Basic", Convert.ToBase64String("room:door"u8));
        using var body = new StringContent("""{"kind":"reset"}""", Encoding.UTF8, "application/json");

        using var response = await client.SendAsync(
            HttpMethod.Post, "/api/v1/operations/plan", body, ("Cookie", await client.CookieAsync()), ("Sec-Fetch-Site", site));

        Assert.Equal(expected, response.StatusCode);
    }
}
