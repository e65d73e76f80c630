using System.Globalization;
using System.Runtime.CompilerServices;
using DemoApp.Redis;

namespace DemoApp.Features.Shop.Writes;

/// <summary>
/// The attendee's own evidence, which outlives the application and every database: <c>{start of the cart
/// cookie}.2.{site}:{last}.{site}:{last}</c>. It expires before the marks it is compared with, so that expired marks are never missed.
/// The 2 is the version of the marks' keys. Version 1 of the application skips it when reading and leaves it out when writing.
/// </summary>
internal static class ClaimCookie
{
    private const string Name = "writes";
    private const string Version = "2";
    private const int Prefix = 8;
    private static readonly TimeSpan Life = TimeSpan.FromDays(1);

    /// <summary>In the order of the sites; with 0 where nothing is claimed. What is no claim of this attendee counts as none.</summary>
    /// <param name="isOlder">An older version wrote the cookie, and perhaps marks under its own keys.</param>
    public static Claim[] Read(HttpRequest request, string id, IReadOnlyList<SiteConfig> sites, out bool isOlder)
    {
        isOlder = false;
        var claims = new Claim[sites.Count];
        for (var i = 0; i < claims.Length; i++)
        {
            claims[i] = new(sites[i].Name, 0);
        }
        var rest = CookieText.Find(request, Name);
        if (rest.Length <= Prefix || rest[Prefix] != '.' || !rest[..Prefix].SequenceEqual(id.AsSpan(0, Prefix)))
        {
            return claims;
        }
        rest = rest[(Prefix + 1)..];
        isOlder = true;
        while (!rest.IsEmpty)
        {
            var dot = rest.IndexOf('.');
            var part = dot < 0 ? rest : rest[..dot];
            rest = dot < 0 ? [] : rest[(dot + 1)..];
            isOlder &= !part.SequenceEqual(Version);
            Take(claims, part);
        }
        return claims;
    }

    /// <param name="isOlder">There may still be marks under the keys of an older version.</param>
    public static void Give(HttpContext context, string id, ReadOnlySpan<Claim> claims, bool isOlder)
    {
        var text = new DefaultInterpolatedStringHandler(0, 0, CultureInfo.InvariantCulture, stackalloc char[256]);
        text.AppendFormatted(id.AsSpan(0, Prefix));
        if (!isOlder)
        {
            text.AppendLiteral(".");
            text.AppendLiteral(Version);
        }
        foreach (var claim in claims)
        {
            if (claim.Last > 0)
            {
                text.AppendLiteral(".");
                text.AppendLiteral(claim.Site);
                text.AppendLiteral(":");
                text.AppendFormatted(claim.Last);
            }
        }
        CookieText.Give(context, Name, text.ToStringAndClear(), Life);
    }

    private static void Take(Claim[] claims, ReadOnlySpan<char> part)
    {
        var colon = part.IndexOf(':');
        if (colon <= 0 || part.Length - colon > 10
            || !long.TryParse(part[(colon + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out var last))
        {
            return;
        }
        for (var i = 0; i < claims.Length; i++)
        {
            if (part[..colon].SequenceEqual(claims[i].Site))
            {
                claims[i] = new(claims[i].Site, last);
            }
        }
    }
}
