using DemoApp.Features.Monitoring.Telemetry;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Platform.Telemetry;

/// <summary>Lines as the host's own formatters write them.</summary>
public sealed class ConsoleLogTests
{
    private const string Time = @"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}";

    [Theory]
    [InlineData($@"^{Time}[+-]\d\d:\d\d warn: Tests\[0\]")]
    [InlineData($@"""Timestamp"":""{Time}Z""", "--Logging:Console:FormatterName=json")]
    [InlineData(
        $@"""Timestamp"":""{Time}(\\u002B|-)\d\d:\d\d""",
        "--Logging:Console:FormatterName=json", "--Logging:Console:FormatterOptions:UseUtcTimestamp=false")]
    public void Line_WithoutATimestampFormat_HasItsTime(string expected, params string[] settings) =>
        Assert.Matches(expected, Line(settings));

    [Theory]
    [InlineData("^at noon warn: ")]
    [InlineData(@"""Timestamp"":""at noon """, "--Logging:Console:FormatterName=json")]
    public void Line_WithTheUsersTimestampFormat_KeepsIt(string expected, params string[] settings) =>
        Assert.Matches(expected, Line(["--Logging:Console:FormatterOptions:TimestampFormat='at noon '", .. settings]));

    private static string Line(string[] settings)
    {
        var builder = WebApplication.CreateBuilder(settings);
        builder.AddTelemetry();
        using var services = builder.Services.BuildServiceProvider();
        var chosen = services.GetRequiredService<IOptions<ConsoleLoggerOptions>>().Value.FormatterName;
        using var line = new StringWriter();
        services.GetServices<ConsoleFormatter>().Single(formatter => formatter.Name == chosen).Write(
            new LogEntry<string>(LogLevel.Warning, "Tests", 0, "Probe failed", null, static (text, _) => text), null, line);
        return line.ToString();
    }
}
