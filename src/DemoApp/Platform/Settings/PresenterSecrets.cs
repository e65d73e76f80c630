using System.Security.Cryptography;

namespace DemoApp.Platform.Settings;

/// <summary>The rules for the passcode and the cookie key, which both the start and <c>demoapp manifests --teams</c> apply.</summary>
internal static class PresenterSecrets
{
    /// <summary>This passcode asks for a generated one even where others can reach the program. It is the container's default.</summary>
    public const string RandomPasscode = "random";
    public const int MinPasscodeLength = 8;
    public const int MinCookieKeyLength = 32;

    /// <summary>A passcode is typed from paper, so it has no characters that look alike.</summary>
    private const string Letters = "abcdefghjkmnpqrstuvwxyz23456789";

    public static string GeneratePasscode() =>
        string.Join('-', Enumerable.Range(0, 4).Select(_ => RandomNumberGenerator.GetString(Letters, 4)));
}
