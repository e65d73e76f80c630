using DemoApp.Features.Audience;
using StackExchange.Redis;

namespace DemoApp.Features.Shop.Writes;

/// <summary>One numbered write of an attendee: a page view or a change of the cart.</summary>
/// <param name="Claims">The attendee's writes at each site, including this one.</param>
/// <param name="Here">The index of this site in the claims.</param>
internal sealed record AttendeeWrite(string Id, Attendee Attendee, Claim[] Claims, int Here)
{
    /// <summary>Whether this write renews the expiry of the marks.</summary>
    public bool KeepMarks { get; init; }

    /// <summary>Whether this write renews the expiry of the cart.</summary>
    public bool KeepCart { get; init; }

    /// <summary>There may be marks that <see cref="LegacyMarks"/> has not moved yet.</summary>
    public bool HasOlderMarks { get; set; }

    /// <summary>An older version may serve this attendee next, and looks for the mark under its own key.</summary>
    public bool MarksForOlder { get; init; }

    public RedisKey CartKey { get; } = ShopKeys.Cart(Id);

    public RedisKey MarksKey { get; } = ShopKeys.Writes(Id, Claims[Here].Site);

    public long Number => Claims[Here].Last;

    /// <summary>The last number that this process acknowledged. A cookie can skip numbers, from another replica or on purpose.</summary>
    public long Previous { get; init; }

    /// <summary>Whether periodic cleanup is due: the number has reached or skipped a multiple of <paramref name="period"/>.</summary>
    public bool Passes(int period) => Number / period != Previous / period;
}
