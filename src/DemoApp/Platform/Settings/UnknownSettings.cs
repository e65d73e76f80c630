using System.Globalization;
using DemoApp.Platform.Files;
using Microsoft.Extensions.Configuration.CommandLine;

namespace DemoApp.Platform.Settings;

/// <summary>Finds settings that nothing reads, mostly misspelt ones: in the sections that are this program's, and among what was typed for it.</summary>
internal static class UnknownSettings
{
    /// <summary>Those of the host and the web server. They have more settings than the manual names.</summary>
    private static readonly string[] Framework =
    [
        "AllowedHosts", "ApplicationName", "CaptureStartupErrors", "ContentRoot", "DetailedErrors", "Environment", "HostBuilder", "Http_Ports",
        "Https_Ports", "Kestrel", "Logging", "PreferHostingUrls", "ReloadStaticAssetsAtRuntime", "ShutdownTimeoutSeconds",
        "SuppressStatusMessages", "WebRoot",
    ];

    /// <returns>A sentence for each.</returns>
    public static IEnumerable<string> Find(IConfiguration configuration)
    {
        var known = SettingNames.Read();
        var sections = known.Where(name => name.Contains(':')).Select(name => name[..name.IndexOf(':')]).Distinct().Where(IsOwn).ToList();
        var typed = Typed(configuration);
        foreach (var section in configuration.GetChildren().Where(one => IsOwn(one.Key)))
        {
            // Others are somebody else's variables, unless they were typed for this program.
            if (typed.Contains(section.Key, StringComparer.OrdinalIgnoreCase)
                || (section.GetChildren().Any() && sections.Exists(name => Spelling.Distance(name, section.Key) <= 2)))
            {
                foreach (var path in Leaves(section).Where(path => !known.Any(name => Covers(name, path))))
                {
                    yield return Sentence(path, known);
                }
            }
        }
    }

    private static bool IsOwn(string section) => !Framework.Contains(section, StringComparer.OrdinalIgnoreCase);

    /// <summary>The sections and settings without one that the command line has.</summary>
    private static List<string> Typed(IConfiguration configuration) => configuration is IConfigurationRoot root
        ? [.. root.Providers.OfType<CommandLineConfigurationProvider>().SelectMany(line => line.GetChildKeys([], null)).Distinct()] : [];

    private static IEnumerable<string> Leaves(IConfigurationSection section) =>
        section.GetChildren().Any() ? section.GetChildren().SelectMany(Leaves) : [section.Path];

    /// <summary>A list has a number behind its name, and so has each cluster.</summary>
    private static bool Covers(string name, string path) =>
        Numbered(path).Equals(Numbered(name), StringComparison.OrdinalIgnoreCase)
            || Numbered(path).Equals($"{name}:0", StringComparison.OrdinalIgnoreCase);

    private static string Numbered(string path) => string.Join(
        ':', path.Split(':').Select(part => int.TryParse(part, NumberStyles.None, CultureInfo.InvariantCulture, out _) ? "0" : part));

    private static string Sentence(string path, IReadOnlyList<string> known) =>
        Spelling.Nearest(Numbered(path), known) is { } nearest
            ? $"{path} is not a setting. Did you mean {nearest}?" : $"{path} is not a setting. --help lists them all.";
}
