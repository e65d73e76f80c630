using System.Security.Cryptography;
using System.Text;

namespace DemoApp.Features.Shop.Writes;

/// <summary>Signs what an attendee's cookies say, and tells them from the cookies of another demo on the same host name.</summary>
/// <param name="secret">Is the same after a restart, and in every replica.</param>
/// <param name="demo">Identifies the lab or the Redis server. It is null for clusters, whose sites' names identify them.</param>
internal sealed class CookieKey(string secret, string? demo)
{
    private const int SignatureBytes = 16;
    private const int ScopeBytes = 4;

    private readonly byte[] key =
        HKDF.DeriveKey(HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(secret), 32, info: "DemoApp shop cookies"u8.ToArray());

    /// <summary>Names this demo in its cookies. It is empty for clusters.</summary>
    public string Scope { get; } =
        demo is null ? "" : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"DemoApp scope {demo}")), 0, ScopeBytes);

    /// <summary>A replica that runs on a lab's clusters has no scope, so only two scopes that differ prove another demo.</summary>
    public bool IsOtherDemo(ReadOnlySpan<char> scope) => Scope.Length > 0 && scope.Length > 0 && !scope.SequenceEqual(Scope);

    /// <summary>The signature covers the cart's id, so that one attendee's cookie proves nothing for another.</summary>
    public string Sign(string cartId, string text) =>
        Convert.ToHexStringLower(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes($"{cartId} {text}")), 0, SignatureBytes);

    public bool Verify(string cartId, string text, string signature) =>
        CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(Sign(cartId, text)), Encoding.UTF8.GetBytes(signature));
}
