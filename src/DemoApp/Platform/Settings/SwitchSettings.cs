namespace DemoApp.Platform.Settings;

internal static class SwitchSettings
{
    /// <summary>
    /// Returns null unless the setting is true or false. The framework's <c>GetValue</c> would throw before the validation runs.
    /// </summary>
    public static bool? GetSwitch(this IConfiguration section, string key) => bool.TryParse(section[key], out var isOn) ? isOn : null;
}
