namespace DemoApp.Platform.Settings;

/// <summary>
/// Finds the environment variables that look like settings, but that nothing reads. They do not stop the start as an unknown argument
/// does, because they may be another program's.
/// </summary>
internal static class IgnoredVariables
{
    /// <param name="configuration">Its arguments and files have been checked, so each unknown name is from the environment.</param>
    public static IEnumerable<string> Describe(IConfiguration configuration, IReadOnlyList<Setting> settings) =>
        from path in FindUnknown(configuration, settings)
        let nearest = settings.FindNearest(path)
        where nearest is not null || IsInOwnSection(path, settings)
        let advice = nearest is null ? "" : $" Did you mean {ToVariable(nearest)}?"
        select $"The environment variable {ToVariable(path)} is not a setting, and has no effect.{advice}";

    /// <summary>A variable that was meant to name another data folder must not let a reset empty the usual one.</summary>
    public static IEnumerable<string> FindResetErrors(IConfiguration configuration, IReadOnlyList<Setting> settings) =>
        from path in FindUnknown(configuration, settings)
        where bool.TryParse(configuration["Lab:Reset"], out var resets) && resets
        where path.StartsWith("Lab:", StringComparison.OrdinalIgnoreCase)
        select $"Lab:Reset deletes nothing while the environment variable {ToVariable(path)} is not a setting. Correct it, or unset it.";

    private static IEnumerable<string> FindUnknown(IConfiguration configuration, IReadOnlyList<Setting> settings) =>
        from entry in configuration.AsEnumerable()
        where !string.IsNullOrEmpty(entry.Value) && entry.Key.Contains(':') && !settings.Has(entry.Key)
        where !KnownSettings.IsComment(entry.Key)
        orderby entry.Key
        select entry.Key;

    private static bool IsInOwnSection(string path, IReadOnlyList<Setting> settings) =>
        settings.Any(setting => setting.Name.StartsWith($"{path.Split(':')[0]}:", StringComparison.OrdinalIgnoreCase));

    private static string ToVariable(string path) => path.Replace(":", "__", StringComparison.Ordinal);
}
