using System.Net;
using DemoApp.Redis;
using DemoApp.Redis.Connections;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis.Errors;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Redis.Access;

/// <summary>Against a real redis-server that speaks TLS only and requires a client's certificate.</summary>
[CiTier]
public sealed class TlsTests : IDisposable
{
    private readonly Authority authority = new();
    private readonly ConfiguredRedis redis;
    private readonly (string, string?)[] access;

    public TlsTests()
    {
        var (certificate, key) = authority.Sign("testdb.example");
        var (own, ownKey) = authority.Sign("shop.example");
        redis = new(
            "--port", "0", "--tls-port", "{port}", "--tls-cert-file", certificate, "--tls-key-file", key, "--tls-ca-cert-file", authority.Ca);
        access =
        [
            ("Clusters:0:Testdb", $"127.0.0.1:{redis.Port},ssl=true,sslHost=testdb.example"), ("Clusters:0:TestdbCaFile", authority.Ca),
            ("Clusters:0:TestdbCertificateFile", own), ("Clusters:0:TestdbKeyFile", ownKey),
        ];
    }

    [Fact]
    public async Task Page_OverTls_IsShown()
    {
        await using var shop = await ShopHost.StartAsync(1, access);
        await shop.UntilAsync(TestdbStatus.Serving);
        Assert.Equal(HttpStatusCode.OK, (await shop.GetAsync("/")).Status);
    }

    /// <summary>The handshake and the first PING together take longer than Testdb:ProbeLimit.</summary>
    [Fact]
    public async Task Database_FarAway_ByUrlWithAPassword_IsServing()
    {
        var (certificate, key) = authority.Sign("far.example");
        using var far = new ConfiguredRedis(
            "--port", "0", "--tls-port", "{port}", "--tls-cert-file", certificate, "--tls-key-file", key, "--tls-auth-clients", "no",
            "--requirepass", "p,w");
        using var link = new RoundTripCounter(far.Port) { Latency = TimeSpan.FromMilliseconds(550) };
        await using var shop = await ShopHost.StartAsync(
            1, ("Clusters:0:Testdb", $"rediss://default:p%2Cw@127.0.0.1:{link.Port}/0,sslHost=far.example"),
            ("Clusters:0:TestdbCaFile", authority.Ca), ("Testdb:Deadline", "1s"), ("Testdb:ProbeLimit", "1s"));

        await shop.UntilAsync(TestdbStatus.Serving);

        Assert.Equal($"127.0.0.1:{link.Port}", shop.Site.Config.Access.Endpoint);
    }

    [Theory]
    [InlineData("TestdbCaFile", "authority that is not trusted")]
    [InlineData("TestdbCertificateFile", "rejects the client's certificate, or requires one")]
    public async Task File_Missing_IsSaid(string setting, string sentence)
    {
        var without = access.Where(s => s.Item1 != $"Clusters:0:{setting}" && (setting != "TestdbCertificateFile" || s.Item1 != "Clusters:0:TestdbKeyFile"));
        await using var shop = await ShopHost.StartAsync(1, [.. without]);
        await SaysAsync(shop, sentence);
    }

    [Fact]
    public async Task Certificate_OfAnotherName_IsSaid()
    {
        await using var shop = await ShopHost.StartAsync(1, [.. access.Skip(1), ("Clusters:0:Testdb", $"127.0.0.1:{redis.Port},ssl=true,sslHost=other.example")]);
        await SaysAsync(shop, "not for 'other.example' [quoted: set sslHost in the address to match testdb.example]");
    }

    /// <summary>The library reports this as a failed authentication. Usually a probe finds the cause before it connects.</summary>
    [Fact]
    public async Task Connect_WhoseHandshakeFails_DoesNotBlameThePassword()
    {
        await using var shop = await ShopHost.StartAsync(
            1, [.. access.Skip(1), ("Clusters:0:Testdb", $"127.0.0.1:{redis.Port},ssl=true,sslHost=other.example")]);
        var limits = new TestdbOptions { Deadline = Until.Timeout, ProbeLimit = Until.Timeout };
        await using var connection = new TestdbConnection(shop.Site.Config.Access, 1, limits, TimeProvider.System, NullLogger.Instance);

        var failure = await connection.ReplaceAsync(TestContext.Current.CancellationToken);

        Assert.Contains("not for 'other.example'", failure?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Database_WithoutTls_IsSaid()
    {
        using var plain = new ConfiguredRedis("--port", "{port}");
        await using var shop = await ShopHost.StartAsync(1, ("Clusters:0:Testdb", $"127.0.0.1:{plain.Port},ssl=true"));
        await SaysAsync(shop, "TLS");
    }

    public void Dispose()
    {
        redis.Dispose();
        authority.Dispose();
    }

    private static Task SaysAsync(ShopHost shop, string sentence) => shop.Monitor.UntilAsync(
        () => shop.Monitor["site-a"].Detail?.Contains(sentence, StringComparison.Ordinal) == true);
}
