using System.Globalization;
using System.Text;
using DemoApp.Features.Audience;
using DemoApp.Redis;

namespace DemoApp.Features.Shop.Writes;

/// <summary>
/// The attendee's own evidence, which outlives the application and every database. It expires before the marks that it is compared with.
/// <code>
/// 0123abcd.2.site-a:7.site-b:9.site-b~1-4~6-9
/// </code>
/// That is the start of the cart's cookie, the version of the marks' keys, and each site's last number. If a write has failed, the
/// acknowledged ranges follow. Earlier releases skip the parts that they do not know, and leave them out when they write.
/// </summary>
internal static class ClaimCookie
{
    private const string Name = "writes";
    private const string Version = "2";
    private const int Prefix = 8;
    private static readonly TimeSpan Life = TimeSpan.FromDays(1);

    /// <summary>Returns a claim for each site, in their order. A cookie of another cart claims nothing.</summary>
    /// <param name="isOlder">The first release wrote the cookie, and perhaps marks under its own keys.</param>
    public static Claim[] Read(HttpRequest request, string id, IReadOnlyList<SiteConfig> sites, out bool isOlder)
    {
        var parts = CookieText.Find(request, Name).ToString().Split('.');
        if (parts.Length < 2 || parts[0] != id[..Prefix])
        {
            parts = [];
        }
        isOlder = parts.Length > 0 && !parts.Contains(Version);
        return [.. sites.Select(site => Parse(parts, site.Name))];
    }

    /// <param name="isOlder">There may still be marks under the keys of the first release.</param>
    public static void Give(HttpContext context, string id, Claim[] claims, bool isOlder)
    {
        var text = new StringBuilder(id[..Prefix]).Append(isOlder ? "" : $".{Version}");
        foreach (var claim in claims.Where(claim => claim.Issued > 0))
        {
            text.Append(CultureInfo.InvariantCulture, $".{claim.Site}:{claim.Issued}");
            if (!claim.Contains(new(1, claim.Issued)))
            {
                text.Append(CultureInfo.InvariantCulture, $".{claim.Site}~");
                text.AppendJoin('~', claim.Acknowledged.Select(range => $"{range.First}-{range.Last}"));
            }
        }
        CookieText.Give(context, Name, text.ToString(), Life);
    }

    private static Claim Parse(string[] parts, string site)
    {
        if (ParseNumber(After(parts, site + ":")) is not { } issued)
        {
            return Claim.None(site);
        }
        if (After(parts, site + "~") is not { } ranges)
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

    private static string? After(string[] parts, string prefix) =>
        Array.Find(parts, part => part.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..];

    private static long? ParseNumber(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0 ? number : null;
}
