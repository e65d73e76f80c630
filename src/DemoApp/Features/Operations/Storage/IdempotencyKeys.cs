using System.Security.Cryptography;
using System.Text;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Storage;

/// <summary>
/// The id of an operation comes of the caller's Idempotency-Key: whoever is sent the same key, whichever replica, and after a restart,
/// knows the operation it began.
/// </summary>
internal static class IdempotencyKeys
{
    private const int Longest = 200;
    private const int Digits = 12;
    private const string BackgroundPrefix = "story-";

    /// <param name="key">Null or empty: none was sent.</param>
    /// <exception cref="OperationRefusedException">The key is too long.</exception>
    public static string IdOf(string? key)
    {
        if (string.IsNullOrEmpty(key))
        {
            return Guid.NewGuid().ToString("N")[..Digits];
        }
        return key.Length <= Longest
            ? Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)))[..Digits]
            : throw new OperationRefusedException(OperationRefusal.Malformed($"Idempotency-Key is longer than {Longest} characters."));
    }

    /// <summary>Background operations have ids of their own: versions that do not know them leave their records alone.</summary>
    public static string IdOf(string? key, bool isBackground) => isBackground ? BackgroundPrefix + IdOf(key) : IdOf(key);

    public static bool IsBackground(string id) => id.StartsWith(BackgroundPrefix, StringComparison.Ordinal);

    /// <summary>The id that the same key gives an operation of the other sort.</summary>
    public static string Other(string id) => IsBackground(id) ? id[BackgroundPrefix.Length..] : BackgroundPrefix + id;

    public static OperationRefusal OtherRequest(string operation) => OperationRefusal.NotPossible(
        $"This Idempotency-Key was used with another request, for operation {operation}. Use a new key for a new operation.");
}
