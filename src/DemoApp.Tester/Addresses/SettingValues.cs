namespace DemoApp.Tester.Addresses;

/// <param name="Source">Where it is set, as the output names that.</param>
/// <param name="IsInJson">Whether an appsettings file or the user secrets have its key, even if a variable wins over them.</param>
internal sealed record SettingValue(string Text, string Source, bool IsInJson);

/// <summary>The settings by their configuration key, ignoring case.</summary>
internal sealed class SettingValues(IEnumerable<KeyValuePair<string, SettingValue>> values)
    : Dictionary<string, SettingValue>(values, StringComparer.OrdinalIgnoreCase)
{
    public void Set(string key, string text, string source, bool isJson = false) =>
        this[key] = new(text, source, isJson || this.GetValueOrDefault(key)?.IsInJson == true);
}
