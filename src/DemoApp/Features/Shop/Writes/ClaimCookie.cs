using System.Globalization;
using System.Text;
using DemoApp.Features.Audience;

namespace DemoApp.Features.Shop.Writes;

/// <summary>
/// The attendee's own evidence, which outlives the application and every database.
/// <code>
/// 0123abcd.2.!5f3a9c01.site-a:7.site-b:9.site-b~1-4~6-9.site-b@1767225660.site-b!3-1767225600000.~SIGNATURE
/// </code>
/// That is the start of the cart's cookie, the version of the marks' keys, the <see cref="CookieKey.Scope"/>, and each site's last number.
/// If a write has failed, the acknowledged ranges follow. After a site's "@" comes the time of its last write, by which its marks expire.
/// After its "!" come the number and time of the oldest change of the cart, by which any replica notices an evicted cart. A release skips
/// the parts that it does not know, and leaves them out when it writes.
/// </summary>
internal sealed class ClaimCookie(string[] parts)
{
    private const string Name = "writes";
    private const string Version = "2";
    private const string BeforeScope = ".!";
    private const string BeforeSignature = ".~";
    private const int Prefix = 8;
    private static readonly TimeSpan Life = TimeSpan.FromDays(1);

    /// <summary>Whether the first release wrote the cookie, and perhaps marks under its own keys.</summary>
    public bool IsOlder { get; } = parts.Length > 0 && !parts.Contains(Version);

    /// <summary>Whether it claims writes without a valid signature.</summary>
    public bool IsDoubtful { get; private init; }

    /// <summary>Its writes went to another demo's databases. Only its last numbers count, so that no number is issued twice.</summary>
    private bool IsOfOtherDemo { get; init; }

    /// <summary>A cookie of another cart claims nothing.</summary>
    public static ClaimCookie Read(HttpRequest request, string id, CookieKey key)
    {
        var text = CookieText.Find(request, Name).ToString();
        var parts = text.Split('.');
        if (parts.Length < 2 || parts[0] != id[..Prefix])
        {
            return new([]);
        }
        if (Array.Exists(parts, part => part is ['!', ..] && key.IsOtherDemo(part.AsSpan(1))))
        {
            return new(parts) { IsOfOtherDemo = true };
        }
        var isSigned = text.Split(BeforeSignature) is [var signed, var signature] && key.Verify(id, signed, signature);
        return new(parts) { IsDoubtful = !isSigned };
    }

    public static void Give(HttpContext context, AttendeeWrite write, CookieKey key)
    {
        var text = new StringBuilder(write.Id[..Prefix], capacity: 160).Append(write.HasOlderMarks ? "" : $".{Version}");
        text.Append(BeforeScope).Append(key.Scope);
        foreach (var claim in write.CurrentClaims().Where(claim => claim.Issued > 0))
        {
            text.Append(CultureInfo.InvariantCulture, $".{claim.Site}:{claim.Issued}");
            if (!claim.Contains(new(1, claim.Issued)))
            {
                text.Append(CultureInfo.InvariantCulture, $".{claim.Site}~");
                text.AppendJoin('~', claim.Acknowledged.Select(range => $"{range.First}-{range.Last}"));
            }
            if (!claim.Acknowledged.IsEmpty)
            {
                text.Append(CultureInfo.InvariantCulture, $".{claim.Site}@{claim.WrittenAt.ToUnixTimeSeconds()}");
            }
            if (write.Session.HistoryAt(claim.Site).TrimToOldestChange(claim) is { } change)
            {
                text.Append(CultureInfo.InvariantCulture, $".{claim.Site}!{change.Number}-{change.At}");
            }
        }
        var value = text.ToString();
        // The doubts are read after the claims, so a doubtful cookie that was merged meanwhile is never signed.
        if (write.Session.Doubts.Open is null)
        {
            value += BeforeSignature + key.Sign(write.Id, value);
        }
        CookieText.Give(context, Name, value, Life);
    }

    /// <summary>Only a claimed write counts, because a later one would be signed before any page has looked for it.</summary>
    public NumberedChange? OldestChangeAt(string site)
    {
        if (After(site + "!")?.Split('-') is [var first, var second] && ParseNumber(first) is { } number
            && NumbersAt(site).Contains(new(number, number))
            && long.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out var at))
        {
            return new(number, at);
        }
        return null;
    }

    /// <param name="now">Stands in for the time of the last write, which the cookie of an earlier release lacks.</param>
    public Claim ClaimAt(string site, DateTimeOffset now)
    {
        var hasTime = uint.TryParse(After(site + "@"), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds);
        return NumbersAt(site) with { WrittenAt = hasTime ? DateTimeOffset.FromUnixTimeSeconds(seconds) : now };
    }

    private Claim NumbersAt(string site)
    {
        if (ParseNumber(After(site + ":")) is not { } issued)
        {
            return Claim.None(site);
        }
        if (IsOfOtherDemo)
        {
            return new(site, issued, []);
        }
        if (After(site + "~") is not { } ranges)
        {
            return new(site, issued, [new(1, issued)]);
        }
        var claim = new Claim(site, issued, []);
        foreach (var range in ranges.Split('~').Take(Claim.MaxRanges))
        {
            if (range.Split('-').Select(ParseNumber).ToArray() is [{ } first, { } last] && first <= last)
            {
                claim = claim.Add(new(first, last));
            }
        }
        return claim;
    }

    private string? After(string prefix) =>
        Array.Find(parts, part => part.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..];

    private static long? ParseNumber(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0 ? number : null;
}
