using System.Net;
using DemoApp.Platform.Edge;
using DemoApp.Tests.Auth;
using DemoApp.Tests.Running;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

public sealed class HostCheckTests
{
    [Theory]
    [InlineData(true, "Urls=http://localhost:8080")]
    [InlineData(true, "Urls=http://127.0.0.1:8080;https://[::1]:8443", "Stage:Address= ")]
    [InlineData(false, "Urls=http://localhost:8080;http://192.0.2.7:8080")]
    [InlineData(false, "HTTP_PORTS=8080")]
    [InlineData(false, "Urls=http://localhost:8080", "Stage:Address=https://demo.example/")]
    [InlineData(false, "Urls=http://localhost:8080", "ForwardedHeaders:KnownProxies=127.0.0.1")]
    [InlineData(false, "Urls=http://localhost:8080", "ForwardedHeaders:KnownNetworks=127.0.0.0/8")]
    public void Check_AppliesOnlyWhileNobodyElseIsExpected(bool applies, params string[] settings) =>
        Assert.Equal(applies, HostCheckMiddleware.AppliesTo(new ConfigurationBuilder().AddCommandLine(settings).Build()));

    [Theory]
    [InlineData("LocalHost:8080", true, true)]
    [InlineData("shop.localhost", true, true)]
    [InlineData("localhost.:8080", true, true)]
    [InlineData("app.localhost.", true, true)]
    [InlineData("localhost.example.", false, false)]
    [InlineData("127.0.0.2:8080", true, true)]
    [InlineData("[::1]:8080", true, true)]
    [InlineData("my-space-8080.app.github.dev", true, true)]
    [InlineData("192.0.2.7:8080", false, true)]
    [InlineData("[2001:db8::7]", false, true)]
    [InlineData("my-space-9090.app.github.dev", false, false)]
    [InlineData("other-space-8080.app.github.dev", false, false)]
    [InlineData("localhost.example", false, false)]
    [InlineData("notlocalhost", false, false)]
    [InlineData("loopback", false, false)]
    [InlineData("127.0.0.1.example", false, false)]
    public void Host_IsLocalOrAnAddressOrForeign(string host, bool isLocal, bool isAnswered)
    {
        string[] codespace = ["CODESPACE_NAME=my-space", "GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN=app.github.dev"];
        var names = new LocalHostNames(new ConfigurationBuilder().AddCommandLine(codespace).Build());
        var request = new DefaultHttpContext { Request = { Host = new(host) }, Connection = { LocalPort = 8080 } }.Request;

        Assert.Equal((isLocal, isAnswered), (names.IsLocal(request), names.IsLocalOrAddress(request)));
    }

    [CiTier]
    public sealed class OnLoopback(RunningApplication program) : IClassFixture<RunningApplication>
    {
        [Theory]
        [InlineData("/")]
        [InlineData("/admin")]
        [InlineData("/api/v1/clusters")]
        [InlineData("/api/v1/live/stream")]
        [InlineData("/css/base.css")]
        [InlineData("/metrics/more")]
        public async Task Request_UnderAnotherName_IsRefusedAndToldTheSetting(string path)
        {
            using var client = program.Client();
            using var response = await client.SendAsync(HttpMethod.Get, path, null, ("Host", "rebound.example"));

            Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
            var text = await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
            const string Settings = "--Stage:Address=https://rebound.example/ --ForwardedHeaders:KnownProxies=127.0.0.1,::1";
            Assert.Contains(Settings, text, StringComparison.Ordinal);
            var type = path.StartsWith("/api", StringComparison.Ordinal) ? "application/problem+json" : "text/plain";
            Assert.Equal(type, response.Content.Headers.ContentType?.MediaType);
        }

        [Theory]
        [InlineData("rebound.example", "/livez")]
        [InlineData("rebound.example", "/readyz")]
        [InlineData("rebound.example", "/health")]
        [InlineData("rebound.example", "/metrics")]
        [InlineData("192.0.2.7", "/api/v1/clusters")]
        public async Task ProbeOrRequestByAddress_IsAnswered(string host, string path)
        {
            using var client = program.Client();

            await Until.SeenAsync("200", async () =>
            {
                using var response = await client.SendAsync(HttpMethod.Get, path, null, ("Host", host));
                Assert.NotEqual(HttpStatusCode.Forbidden, response.StatusCode);
                return response.StatusCode;
            }, status => status == HttpStatusCode.OK);
        }
    }
}
