namespace DemoApp.Platform.Settings;

/// <summary>Tells the user what follows from a setting. The banner prints every note that is registered as a service.</summary>
internal sealed record SettingNote(string Text);
