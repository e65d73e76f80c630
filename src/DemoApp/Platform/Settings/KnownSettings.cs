namespace DemoApp.Platform.Settings;

/// <summary>Tells the settings that DemoApp or the framework reads from all other names.</summary>
internal static class KnownSettings
{
    /// <summary>The framework has more settings in these sections than the manual lists.</summary>
    private static readonly string[] FrameworkSections = ["Authentication", "HostBuilder", "Kestrel", "Logging", "Metrics"];

    /// <summary>The keys of <see cref="WebHostDefaults"/>, <see cref="HostOptions"/> and the framework's middleware.</summary>
    private static readonly string[] FrameworkKeys =
    [
        WebHostDefaults.ApplicationKey, WebHostDefaults.CaptureStartupErrorsKey, WebHostDefaults.ContentRootKey,
        WebHostDefaults.DetailedErrorsKey, WebHostDefaults.EnvironmentKey, WebHostDefaults.HostingStartupAssembliesKey,
        WebHostDefaults.HostingStartupExcludeAssembliesKey, WebHostDefaults.HttpPortsKey, WebHostDefaults.HttpsPortsKey,
        WebHostDefaults.PreferHostingUrlsKey, WebHostDefaults.PreventHostingStartupKey, WebHostDefaults.ShutdownTimeoutKey,
        WebHostDefaults.StartupAssemblyKey, WebHostDefaults.StaticWebAssetsKey, WebHostDefaults.SuppressStatusMessagesKey,
        WebHostDefaults.WebRootKey, "servicesStartConcurrently", "servicesStopConcurrently", "startupTimeoutSeconds",
        "AllowedHosts", "ForwardedHeaders_Enabled", "https_port", "ReloadStaticAssetsAtRuntime",
    ];

    /// <summary>Strict JSON has no comments, so people write them as keys that begin like these. <c>$schema</c> is for editors.</summary>
    private static readonly string[] CommentPrefixes = ["//", "#", "$", "_comment"];

    public static bool IsComment(string path) =>
        path.Split(':').Any(key => CommentPrefixes.Any(prefix => key.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)));

    /// <summary>OpenTelemetry reads its <c>OTEL_…</c> variables from the configuration, so they also work as arguments.</summary>
    public static bool Has(this IEnumerable<Setting> settings, string path) =>
        settings.Any(setting => setting.Matches(path))
        || FrameworkKeys.Contains(path, StringComparer.OrdinalIgnoreCase)
        || FrameworkSections.Any(section => path.StartsWith($"{section}:", StringComparison.OrdinalIgnoreCase))
        || path.StartsWith("OTEL_", StringComparison.OrdinalIgnoreCase);

    /// <summary>Suggests a setting for a path that is misspelt, or that lacks its section.</summary>
    /// <returns>Null if no setting is close enough.</returns>
    public static string? FindNearest(this IEnumerable<Setting> settings, string path)
    {
        var parts = path.Split(':');
        var index = parts.FirstOrDefault(Setting.IsIndex) ?? "0";
        string[] own = [.. settings.Select(setting => setting.Name.Replace(":0:", $":{index}:", StringComparison.Ordinal))];
        var inFrameworkSections = FrameworkSections.Select(section => string.Join(':', [section, .. parts[1..]]));
        return Spelling.FindNearest(path, [.. own, .. FrameworkKeys, .. inFrameworkSections.Where(name => name.Contains(':'))])
            ?? own.FirstOrDefault(name => name.EndsWith($":{path}", StringComparison.OrdinalIgnoreCase));
    }
}
