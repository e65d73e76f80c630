using System.Net;
using DemoApp.Platform.Edge;
using DemoApp.Tests.Auth;
using DemoApp.Tests.Platform.Settings;
using DemoApp.Tests.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

[CiTier]
public sealed class TrustedProxiesTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    [Fact]
    public async Task ForwardedHeaders_OfWhomNobodyKnows_AreNotBelieved()
    {
        using var client = program.Client();
        using var answer = await client.SignInAsync(RunningApplication.Passcode, ("X-Forwarded-Proto", "https"), ("X-Forwarded-For", "203.0.113.7"));
        Assert.DoesNotContain("; secure", answer.Given(SignInCalls.Cookie), StringComparison.OrdinalIgnoreCase);
        using var host = await client.SendAsync(HttpMethod.Get, "/stage/invitation", null, ("X-Forwarded-Host", "evil.example"));
        Assert.DoesNotContain("evil", await host.Content.ReadAsStringAsync(TestContext.Current.CancellationToken), StringComparison.Ordinal);
    }

    [Fact]
    public void Settings_AsListOrText_AreRead()
    {
        var read = Read(("ForwardedHeaders:KnownProxies:0", "10.0.0.7"), ("ForwardedHeaders:KnownNetworks", "10.1.0.0/16, fd00::/8"));
        Assert.Equal([IPAddress.Parse("10.0.0.7")], read.KnownProxies);
        Assert.Equal(2, read.KnownIPNetworks.Count);
        Assert.False(new ConfigurationBuilder().AddCommandLine(["ForwardedHeaders:KnownProxies= , "]).Build().HasTrustedProxies());
    }

    [Fact]
    public void Settings_ThatAreWrong_AreAllToldAtOnce()
    {
        var refused = Assert.Throws<OptionsValidationException>(() => Read(
            ("ForwardedHeaders:KnownProxies", "proxy.example"), ("ForwardedHeaders:KnownNetworks", "0.0.0.0/0"), ("FORWARDEDHEADERS_ENABLED", "true")));
        Assert.Equal(3, refused.Failures.Count());
        Assert.All(refused.Failures, failure => Assert.Contains("ForwardedHeaders:Known", failure, StringComparison.Ordinal));
    }

    private static ForwardedHeadersOptions Read(params (string Key, string? Value)[] settings) =>
        TestOptions.Create<ForwardedHeadersOptions>((services, configuration) => services.AddTrustedProxies(configuration), settings);
}
