namespace DemoApp.Platform.Settings;

/// <summary>
/// Editors and echo end a file with a line break, and a Secret made from the file keeps it. It is never part of the value.
/// </summary>
internal static class SecretText
{
    public static string? Read(string? text) => text?.TrimEnd('\r', '\n');

    /// <summary>Covers every setting, so that it includes the secrets which the framework and the lab read.</summary>
    public static void TrimLineBreaks(this IConfiguration configuration)
    {
        foreach (var (key, value) in configuration.AsEnumerable().Where(setting => setting.Value != Read(setting.Value)).ToList())
        {
            configuration[key] = Read(value);
        }
    }
}
