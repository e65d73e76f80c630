using Microsoft.Extensions.Logging.Console;

namespace DemoApp.Platform.Telemetry;

/// <summary>
/// Starts every line of the console log with its time. The user's own settings in <c>Logging:Console</c> win. The formatter for systemd
/// is left as it is: the journal adds the time.
/// </summary>
internal static class ConsoleLog
{
    private const string Console = "Logging:Console";

    // With its offset, a local time can be compared with the logs of other machines.
    private const string Local = "yyyy-MM-dd'T'HH:mm:ss.fffzzz";
    private const string Utc = "yyyy-MM-dd'T'HH:mm:ss.fff'Z'";

    public static void AddConsoleLog(this IServiceCollection services, IConfiguration configuration)
    {
        services.Configure<SimpleConsoleFormatterOptions>(o => o.TimestampFormat ??= $"{Local} ");
        // Programs that read JSON need the IDs in the scopes; people at a terminal do not.
        services.Configure<JsonConsoleFormatterOptions>(o =>
        {
            o.IncludeScopes = configuration.GetValue($"{Console}:FormatterOptions:IncludeScopes", true);
            o.UseUtcTimestamp = configuration.GetValue($"{Console}:FormatterOptions:UseUtcTimestamp", true);
            o.TimestampFormat ??= o.UseUtcTimestamp ? Utc : Local;
        });
        // Without a formatter's name, the console provider overwrites the formatter's options with its own obsolete ones.
        services.PostConfigure<ConsoleLoggerOptions>(o => o.FormatterName ??= ConsoleFormatterNames.Simple);
    }
}
