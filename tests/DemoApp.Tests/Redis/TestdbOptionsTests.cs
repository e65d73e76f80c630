using DemoApp.Platform.Settings;
using DemoApp.Redis;
using DemoApp.Tests.Platform.Settings;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Redis;

public sealed class TestdbOptionsTests
{
    [Fact]
    public void Settings_WithSeveralMistakes_AreAllNamedAtOnce()
    {
        var error = Assert.Throws<OptionsValidationException>(() => Read(
            ("Clusters:0:Name", "A b"), ("Clusters:0:Testdb", "nowhere"), ("Clusters:1:Name", "b"), ("Clusters:1:Testdb", "h:1"),
            ("Clusters:1:ShopUrl", "javascript:x"), ("Testdb:Deadline", "soon")));
        Assert.Equal(4, error.Failures.Count());
        Assert.All(["Clusters:0:Name", "Clusters:0:Testdb", "Clusters:1:ShopUrl", "Testdb:Deadline"], key => Assert.Contains(key, error.Message, StringComparison.Ordinal));
    }

    [Fact]
    public void Settings_Right_AreTaken()
    {
        var options = Read(("Clusters:0:Name", "demo-clustera"), ("Clusters:0:Testdb", "127.0.0.1:11069"), ("Testdb:Deadline", "00:00:02"));
        Assert.Equal(TimeSpan.FromSeconds(2), options.Deadline);
        Assert.Equal("demo-clustera", Assert.Single(options.Sites).Name);
    }

    [Theory]
    [InlineData(false, null, "1s 1s 200ms")]
    [InlineData(false, "20s", "20s 20s 200ms")]
    [InlineData(false, "100ms", "100ms 1s 40ms")]
    [InlineData(true, null, "2s 3s 800ms")]
    [InlineData(true, "20s", "20s 20s 800ms")]
    [InlineData(true, "500ms", "500ms 3s 200ms")]
    public void ProbeLimitAndHedging_FollowTheDeadline(bool usesPortForward, string? deadline, string expected)
    {
        var options = Read(
            ("Clusters:0:Name", "a"), ("Clusters:0:Testdb", "h:1"), ("Clusters:0:PortForward", $"{usesPortForward}"),
            ("Testdb:Deadline", deadline));

        Assert.Equal(expected, Format(options.Deadline, options.ProbeLimit, options.HedgeAfter));
    }

    [Fact]
    public void Time_ThatIsSet_FollowsNoOther()
    {
        var options = Read(("Clusters:0:Name", "a"), ("Clusters:0:Testdb", "h:1"), ("Testdb:Deadline", "20s"), ("Testdb:ProbeLimit", "2s"));

        Assert.Equal("2s", Format(options.ProbeLimit));
    }

    [Fact]
    public void IdleShop_IsNotProbedMoreOftenThanABusyOne()
    {
        var options = Read(
            ("Clusters:0:Name", "a"), ("Clusters:0:Testdb", "h:1"), ("Testdb:ProbeInterval", "5s"),
            ("Testdb:EndpointProbeInterval", "30s"));

        Assert.Equal("5s 30s", Format(options.QuietProbeInterval, options.QuietEndpointProbeInterval));
    }

    [Theory]
    [InlineData("TestdbPasswordFile", "/no/such/file", "but this file cannot be read")]
    [InlineData("TestdbCaFile", "DemoApp.Tests.deps.json", "but this file has no certificate")]
    [InlineData("TestdbKeyFile", "DemoApp.Tests.deps.json", "is set without TestdbCertificateFile")]
    public void File_OfNoUse_IsNamed(string setting, string file, string mistake)
    {
        var error = Assert.Throws<OptionsValidationException>(() => Read(
            ("Clusters:0:Name", "a"), ("Clusters:0:Testdb", "h:1,ssl=true"), ($"Clusters:0:{setting}", Path.Combine(AppContext.BaseDirectory, file))));
        Assert.StartsWith($"Clusters:0:{setting} ", error.Message, StringComparison.Ordinal);
        Assert.Contains(mistake, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Redb_ThatIsNoName_IsAMistake() => Assert.StartsWith(
        "Clusters:0:Redb is 'a&b'",
        Assert.Throws<OptionsValidationException>(() => Read(("Clusters:0:Name", "a"), ("Clusters:0:Redb", "a&b"))).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Redb_Alone_IsReachedByItsService() => Assert.Equal(
        "shop.redis.svc", Assert.Single(Read(("Clusters:0:Name", "a"), ("Clusters:0:Redb", "shop")).Sites).Access.Endpoint);

    [Fact]
    public void Authority_WithoutTls_IsAMistake() => Assert.Contains(
        "Add ,ssl=true to the address",
        Assert.Throws<OptionsValidationException>(() => Read(
            ("Clusters:0:Name", "a"), ("Clusters:0:Testdb", "h:1"), ("Clusters:0:TestdbCaFile", "/etc/hostname"))).Message,
        StringComparison.Ordinal);

    [Fact]
    public void Address_OfAzure_UsesTlsByItself()
    {
        var site = Assert.Single(Read(("Clusters:0:Name", "a"), ("Clusters:0:Testdb", "shop.westeurope.redis.azure.net:10000")).Sites);
        Assert.True(site.Access.Read().Ssl);
    }

    [Fact]
    public void Option_Unknown_IsNamedWithoutThePassword()
    {
        var message = Assert.Throws<OptionsValidationException>(() => Read(
            ("Clusters:0:Name", "a"), ("Clusters:0:Testdb", "h:1,password=se,cret=1"))).Message;
        Assert.StartsWith("Clusters:0:Testdb is 'h:1' with an option", message, StringComparison.Ordinal);
        Assert.DoesNotContain("cret", message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("http://:secret@h:1")]
    [InlineData("default:secret@h:1")]
    [InlineData("password=secret,h:1")]
    [InlineData("h:1;password=secret")]
    [InlineData("redis://:secret@h:1?protocol=4")]
    [InlineData("redis://:secret@h:99999")]
    [InlineData("redis://:secret@h:1,nonsense=1")]
    [InlineData("h:1,password=a,secret")]
    public void Address_Invalid_IsRefusedWithoutThePassword(string address)
    {
        var message = Assert.Throws<OptionsValidationException>(
            () => Read(("Clusters:0:Name", "a"), ("Clusters:0:Testdb", address))).Message;
        Assert.StartsWith("Clusters:0:Testdb ", message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", message, StringComparison.Ordinal);
    }

    private static string Format(params TimeSpan[] times) => string.Join(' ', times.Select(DurationText.Format));

    private static TestdbOptions Read(params (string Key, string? Value)[] settings) =>
        TestOptions.Create<TestdbOptions>((services, configuration) => services.AddTestdb(configuration), settings);
}
