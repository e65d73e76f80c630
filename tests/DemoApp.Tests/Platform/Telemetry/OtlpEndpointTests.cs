using DemoApp.Platform.Telemetry;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Platform.Telemetry;

public sealed class OtlpEndpointTests
{
    [Theory]
    [InlineData(null, null, null)]
    [InlineData(" ", "", null)]
    [InlineData("http://a:4317", null, "http://a:4317")]
    [InlineData(null, "http://b:4317", "http://b:4317")]
    [InlineData("http://a:4317", "http://b:4317", "http://a:4317")]
    public void Endpoint_NamedEitherWay_StandsWhereTheExporterReadsIt(string? standard, string? own, string? expected)
    {
        var configuration = Of(standard, own);

        Assert.Equal(expected is not null, OtlpEndpoint.IsNamed(configuration));
        Assert.True(expected is null || expected == configuration["OTEL_EXPORTER_OTLP_ENDPOINT"]);
    }

    [Theory]
    [InlineData(null, "collector", "Telemetry:Otlp")]
    [InlineData("ftp://collector", null, "OTEL_EXPORTER_OTLP_ENDPOINT")]
    public void Endpoint_ThatIsNoAddress_IsRefusedByItsKey(string? standard, string? own, string key)
    {
        var mistake = Assert.Throws<OptionsValidationException>(() => OtlpEndpoint.IsNamed(Of(standard, own)));

        Assert.StartsWith($"{key} is '{standard ?? own}'", Assert.Single(mistake.Failures), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("TRACES")]
    [InlineData("METRICS")]
    [InlineData("LOGS")]
    public void Endpoint_OfOneSignal_IsEnough_AndCheckedToo(string signal)
    {
        var key = $"OTEL_EXPORTER_OTLP_{signal}_ENDPOINT";
        var configuration = Of(null, null);
        configuration[key] = "http://collector:4318/v1/one";
        Assert.True(OtlpEndpoint.IsNamed(configuration));
        configuration[key] = "collector";
        Assert.StartsWith($"{key} is 'collector'", Assert.Throws<OptionsValidationException>(() => OtlpEndpoint.IsNamed(configuration)).Message, StringComparison.Ordinal);
    }

    private static IConfigurationRoot Of(string? standard, string? own) => new ConfigurationBuilder().AddInMemoryCollection(
        [new("OTEL_EXPORTER_OTLP_ENDPOINT", standard), new("Telemetry:Otlp", own)]).Build();
}
