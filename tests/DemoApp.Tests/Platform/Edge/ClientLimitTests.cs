using System.Diagnostics;
using System.Net;
using DemoApp.Tests.Auth;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

/// <summary>Clients told apart by a proxy that is known; the numbers small, so that the test is.</summary>
[CiTier]
public sealed class ClientLimitTests : IAsyncLifetime
{
    private readonly RunningApplication program = new(
        "--ForwardedHeaders:KnownProxies=127.0.0.1", "--Limits:RequestsPerSecond=10", "--Limits:Burst=20");

    public ValueTask InitializeAsync() => program.InitializeAsync();

    public ValueTask DisposeAsync() => program.DisposeAsync();

    [Fact]
    public async Task Refreshes_OfOneClient_BeyondItsShareAreRefusedAndOthersServed()
    {
        using var client = program.Client();
        var began = Stopwatch.StartNew();
        var flood = await FloodAsync(client, _ => "203.0.113.7");
        Assert.InRange(flood.Count(answer => answer.StatusCode == HttpStatusCode.OK), 20, 20 + 10 * (1 + (int)began.Elapsed.TotalSeconds));
        var refused = flood.Where(answer => answer.StatusCode == HttpStatusCode.TooManyRequests).ToList();
        Assert.NotEmpty(refused);
        Assert.All(refused, answer => Assert.NotNull(answer.Headers.RetryAfter));
        Assert.Contains("429", await refused[0].Content.ReadAsStringAsync(TestContext.Current.CancellationToken), StringComparison.Ordinal);

        using var other = await client.SendAsync(HttpMethod.Get, "/", null, ("X-Forwarded-For", "203.0.113.8"));
        Assert.Equal(HttpStatusCode.OK, other.StatusCode);
        // Its own words for who it is, in front of the proxy's, are not taken: else each would have a share of its own.
        var liar = await FloodAsync(client, n => $"198.51.100.{n}, 203.0.113.7");
        Assert.Contains(liar, answer => answer.StatusCode == HttpStatusCode.TooManyRequests);
    }

    [Fact]
    public async Task WrongPasscodes_OfOneClient_KeepOutThatOneAndNotTheLink()
    {
        using var client = program.Client();
        (string, string) guesser = ("X-Forwarded-For", "203.0.113.9");
        for (var n = 0; n < 10; n++)
        {
            using var wrong = await client.SignInAsync($"guess-{n}", guesser);
            Assert.Equal(HttpStatusCode.Unauthorized, wrong.StatusCode);
        }
        using var right = await client.SignInAsync(RunningApplication.Passcode, guesser);
        Assert.Equal(HttpStatusCode.TooManyRequests, right.StatusCode);
        Assert.NotNull(right.Headers.RetryAfter);
        Assert.Null(right.Given(SignInCalls.Cookie));
        using var bearer = await client.SendAsync(
            HttpMethod.Post, "/api/v1/operations", null, guesser, ("Authorization", $"Bearer {RunningApplication.Passcode}"));
        Assert.Equal(HttpStatusCode.TooManyRequests, bearer.StatusCode);

        using var elsewhere = await client.SignInAsync(RunningApplication.Passcode, ("X-Forwarded-For", "203.0.113.10"));
        Assert.NotNull(elsewhere.Given(SignInCalls.Cookie));
        var token = program.Link;
        using var link = await client.SendAsync(HttpMethod.Get, $"/admin/sign-in?token={token}", null, guesser);
        Assert.NotNull(link.Given(SignInCalls.Cookie));
    }

    [Fact]
    public async Task Https_TheProxysWord_MakesTheCookiesSecure()
    {
        using var client = program.Client();
        (string, string)[] proxied = [("X-Forwarded-For", "203.0.113.11"), ("X-Forwarded-Proto", "https")];
        using var signIn = await client.SignInAsync(RunningApplication.Passcode, proxied);
        Assert.Contains("; secure", signIn.Given(SignInCalls.Cookie), StringComparison.OrdinalIgnoreCase);
        using var page = await client.SendAsync(HttpMethod.Get, "/", null, proxied);
        Assert.Contains("; secure", page.Given("cart"), StringComparison.OrdinalIgnoreCase);
    }

    private static Task<HttpResponseMessage[]> FloodAsync(HttpClient client, Func<int, string> forwardedFor) => Task.WhenAll(
        Enumerable.Range(0, 200).Select(n => client.SendAsync(HttpMethod.Get, "/", null, ("X-Forwarded-For", forwardedFor(n)))));
}
