using System.Net;
using DemoApp.Auth;
using DemoApp.Platform.Edge;
using DemoApp.Tests.Running;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Auth;

/// <summary>The test's client plays a trusted proxy, and so says by which scheme and from where a browser came.</summary>
[CiTier]
public sealed class PlainHttpTests(PlainHttpTests.BehindAProxy shared) : IClassFixture<PlainHttpTests.BehindAProxy>
{
    private static readonly (string, string)[] PlainHttp = From("http", "demo.example");

    [Theory]
    [InlineData("http", "demo.example", false)]
    [InlineData("http", "192.0.2.1:8080", false)]
    [InlineData("https", "demo.example", true)]
    [InlineData("http", "localhost:8080", true)]
    [InlineData("http", "[::1]:8080", true)]
    public async Task Passcode_IsAskedForAndAccepted_OnlyWhereNobodyCanReadIt(string scheme, string host, bool isAsked)
    {
        using var client = shared.Program.Client();
        foreach (var path in new[] { "/admin", "/admin/sign-in" })
        {
            using var response = await client.SendAsync(HttpMethod.Get, path, null, From(scheme, host));
            var page = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);

            Assert.Equal(isAsked, page.Contains("name=\"passcode\"", StringComparison.Ordinal));
            string[] waysIn = ["kubectl port-forward", "KnownProxies", "Presenter:AllowHttp"];
            Assert.All(waysIn, way => Assert.Equal(!isAsked, page.Contains(way, StringComparison.Ordinal)));
        }

        using var signIn = await client.SignInAsync(RunningApplication.Passcode, From(scheme, host));
        Assert.Equal(isAsked ? HttpStatusCode.Redirect : HttpStatusCode.Forbidden, signIn.StatusCode);
        Assert.Equal(isAsked, signIn.Given(SignInCalls.Cookie) is not null);
    }

    [Fact]
    public async Task LinkAndBearerToken_OverPlainHttp_Work()
    {
        using var client = shared.Program.Client();
        using var presenter = shared.Program.Client(presenter: true);

        using var link = await client.SendAsync(HttpMethod.Get, $"/admin/sign-in?token={shared.Program.Link}", null, PlainHttp);
        using var me = await presenter.SendAsync(HttpMethod.Get, "/api/v1/me", null, PlainHttp);

        Assert.NotNull(link.Given(SignInCalls.Cookie));
        Assert.Equal("""{"presenter":true}""", await me.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    [Fact]
    public void Passcode_WithAllowHttp_IsAskedForOverPlainHttp()
    {
        var entry = new PasscodeEntry(new() { AllowHttp = true }, new LocalHostNames(new ConfigurationBuilder().Build()));

        Assert.True(entry.IsAllowed(new DefaultHttpContext { Request = { Host = new("demo.example") } }.Request));
    }

    private static (string, string)[] From(string scheme, string host) =>
        [("Host", host), ("X-Forwarded-Proto", scheme), ("X-Forwarded-For", "192.0.2.7")];

    public sealed class BehindAProxy : IAsyncLifetime
    {
        internal RunningApplication Program { get; } = new("--ForwardedHeaders:KnownProxies=127.0.0.1");

        public ValueTask InitializeAsync() => Program.InitializeAsync();

        public ValueTask DisposeAsync() => Program.DisposeAsync();
    }
}
