using System.Security.Cryptography;
using DemoApp.Platform.Settings;

namespace DemoApp.Cli.Teams;

/// <summary>A team's presenter.env, from which Kustomize makes the lab's Secret.</summary>
internal static class TeamSecrets
{
    public const string FileName = "presenter.env";

    private const string Passcode = "passcode=";
    private const string CookieKey = "cookie-key=";

    public static string GetName(string team) => $"{team}/{FileName}";

    public static WorkshopFile Create(string team) => new(
        GetName(team),
        $"{Passcode}{PresenterSecrets.GeneratePasscode()}\n{CookieKey}{RandomNumberGenerator.GetHexString(64)}\n",
        IsSecret: true);

    public static string ReadPasscode(WorkshopFile file) => ReadValue(file, Passcode) ?? "";

    /// <summary>Returns why the lab would not start with this file, or null.</summary>
    public static string? FindError(WorkshopFile file)
    {
        if (ReadPasscode(file).Length < PresenterSecrets.MinPasscodeLength)
        {
            return $"needs a line {Passcode} with at least {PresenterSecrets.MinPasscodeLength} characters";
        }

        // With an empty key, the lab generates one. Without the line, its pod cannot be created.
        var isKeyValid = ReadValue(file, CookieKey) is { Length: 0 or >= PresenterSecrets.MinCookieKeyLength };
        return isKeyValid ? null : $"needs a line {CookieKey} with at least {PresenterSecrets.MinCookieKeyLength} characters";
    }

    private static string? ReadValue(WorkshopFile file, string key) => file.Text.Split('\n', StringSplitOptions.TrimEntries)
        .FirstOrDefault(line => line.StartsWith(key, StringComparison.Ordinal))?[key.Length..].Trim();
}
