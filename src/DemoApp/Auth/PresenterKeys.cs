using System.Security.Cryptography;
using System.Text;

namespace DemoApp.Auth;

/// <summary>Tells the presenter from everyone else: the passcode, and one link for one browser.</summary>
/// <remarks>
/// A chat that shows a preview fetches the link first. So opening it is not what uses it up: that is the first request that comes back with
/// the cookie it gave, as a browser's does and a preview's does not.
/// </remarks>
internal sealed class PresenterKeys(PresenterOptions options)
{
    private const int MarkLength = 16;
    private string? link = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));

    /// <summary>The token of the sign-in link; null once used.</summary>
    public string? LinkToken => Volatile.Read(ref link);

    public bool IsPasscode(string? given) => Same(given, options.Passcode);

    /// <returns>What the sign-in by this link is marked with; null: it is not the link, or was used.</returns>
    public string? MarkOf(string? given) => LinkToken is { } token && Same(given, token) ? Mark(token) : null;

    /// <summary>Uses the link up that gave a sign-in this mark. Links of earlier starts had others.</summary>
    public void Use(string mark)
    {
        if (LinkToken is { } token && Mark(token) == mark)
        {
            Volatile.Write(ref link, null);
        }
    }

    private static string Mark(string token) => Convert.ToHexStringLower(Hash(token))[..MarkLength];

    /// <summary>Compares in a time that tells nothing about where they differ.</summary>
    private static bool Same(string? given, string expected) =>
        given is not null && CryptographicOperations.FixedTimeEquals(Hash(given), Hash(expected));

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));
}
