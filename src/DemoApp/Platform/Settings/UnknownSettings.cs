using System.Globalization;
using DemoApp.Platform.Files;
using Microsoft.Extensions.Configuration.CommandLine;

namespace DemoApp.Platform.Settings;

/// <summary>Finds settings that nothing reads, mostly misspelt ones, in this program's sections and on its command line.</summary>
internal static class UnknownSettings
{
    /// <summary>These belong to the host and the web server, which have more settings than the manual lists.</summary>
    private static readonly string[] Framework =
    [
        "AllowedHosts", "ApplicationName", "CaptureStartupErrors", "ContentRoot", "DetailedErrors", "Environment", "HostBuilder", "Http_Ports",
        "Https_Ports", "Kestrel", "Logging", "PreferHostingUrls", "ReloadStaticAssetsAtRuntime", "ShutdownTimeoutSeconds",
        "SuppressStatusMessages", "WebRoot",
    ];

    /// <param name="flags">The flags that take a value, such as <c>--port</c>. A misspelt one arrives as a setting.</param>
    /// <returns>A message for each unknown setting.</returns>
    public static IEnumerable<string> Find(IConfiguration configuration, IEnumerable<Setting> settings, IReadOnlyList<string> flags)
    {
        var known = settings.Select(setting => setting.Name).ToList();
        var sections = known.Where(name => name.Contains(':')).Select(name => name[..name.IndexOf(':')]).Distinct().Where(IsOwn).ToList();
        var commandLineKeys = GetCommandLineKeys(configuration);
        foreach (var section in configuration.GetChildren().Where(one => IsOwn(one.Key)))
        {
            // The environment also holds other programs' variables, so a section must be on the command line or resemble one of ours.
            if (commandLineKeys.Contains(section.Key, StringComparer.OrdinalIgnoreCase)
                || (section.GetChildren().Any() && sections.Exists(name => Spelling.Distance(name, section.Key) <= 2)))
            {
                foreach (var path in GetLeaves(section).Where(path => !known.Any(name => Matches(name, path))))
                {
                    yield return Describe(path, known, flags);
                }
            }
        }
    }

    /// <summary>OpenTelemetry reads its <c>OTEL_…</c> variables from the configuration, so they also work as arguments.</summary>
    private static bool IsOwn(string section) =>
        !Framework.Contains(section, StringComparer.OrdinalIgnoreCase) && !section.StartsWith("OTEL_", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the top-level keys of the command line.</summary>
    private static List<string> GetCommandLineKeys(IConfiguration configuration) => configuration is IConfigurationRoot root
        ? [.. root.Providers.OfType<CommandLineConfigurationProvider>().SelectMany(line => line.GetChildKeys([], null))] : [];

    private static IEnumerable<string> GetLeaves(IConfigurationSection section) =>
        section.GetChildren().Any() ? section.GetChildren().SelectMany(GetLeaves) : [section.Path];

    /// <summary>Matches any index of a list or a cluster.</summary>
    private static bool Matches(string name, string path) =>
        ZeroIndexes(path).Equals(ZeroIndexes(name), StringComparison.OrdinalIgnoreCase)
            || ZeroIndexes(path).Equals($"{name}:0", StringComparison.OrdinalIgnoreCase);

    private static string ZeroIndexes(string path) => string.Join(
        ':', path.Split(':').Select(part => int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out _) ? "0" : part));

    private static string Describe(string path, IReadOnlyList<string> known, IReadOnlyList<string> flags)
    {
        var nearest = Spelling.FindNearest(ZeroIndexes(path), known);
        if (nearest is null && Spelling.FindNearest(path, flags.Select(flag => flag.TrimStart('-'))) is { } name)
        {
            nearest = $"--{name}";
        }
        return $"{path} is not a setting. {(nearest is null ? "See demoapp help settings." : $"Did you mean {nearest}?")}";
    }
}
