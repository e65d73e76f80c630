using System.Collections.Immutable;
using DemoApp.Features.Audience;
using DemoApp.Features.Shop.Carts;
using DemoApp.Platform.Edge;
using DemoApp.Redis;

namespace DemoApp.Features.Shop.Writes;

/// <summary>
/// Follows every write of an attendee by its number: begun with the next one, acknowledged when testdb has answered, looked for ever
/// after. A number that was not
/// acknowledged is used again, so the acknowledged ones have no gap.
/// </summary>
internal sealed class AttendeeWrites(AttendeeRoster roster, WriteQuota quota, TestdbOptions testdb, TimeProvider time)
{
    private static readonly TimeSpan KeepEvery = TimeSpan.FromHours(1);

    /// <summary>After this long without a cookie of an older version, none runs beside this one.</summary>
    private static readonly TimeSpan OlderFor = TimeSpan.FromMinutes(10);

    private readonly long keepEvery = (long)(KeepEvery.TotalSeconds * time.TimestampFrequency);
    private readonly ImmutableArray<string> ownEndpoints = [.. testdb.Sites.Select(site => site.Access.Endpoint)];
    private long olderUntil = long.MinValue;

    /// <summary>
    /// Begins the write of a page view. Returns null if there is none: for HEAD, without a cookie, or beyond the <see cref="WriteQuota"/>.
    /// </summary>
    public AttendeeWrite? Begin(HttpContext context, TestdbSite site) =>
        !context.IsHeadRequest() && CartCookie.Read(context.Request) is { } id && Admit(context, id) is { } attendee
            ? Begin(context, site, id, attendee, isChange: false) : null;

    /// <summary>Begins a change of the cart, and sets the cookie if the caller has none.</summary>
    /// <exception cref="BadHttpRequestException">429: the caller's address has used up its <see cref="WriteQuota"/>.</exception>
    public AttendeeWrite BeginOrGive(HttpContext context, TestdbSite site)
    {
        if (CartCookie.Read(context.Request) is { } id)
        {
            var attendee = Admit(context, id) ?? throw OverQuota(context, "The presenter can raise Shop:Quota.");
            return Begin(context, site, id, attendee, isChange: true);
        }
        return quota.TryTakeUnit(context, hasCookie: false)
            ? Begin(context, site, CartCookie.Give(context), new(0), isChange: true)
            : throw OverQuota(context, "Keep the cookie named cart, and send it with each request.");
    }

    /// <summary>Testdb has answered: the write is acknowledged here and in the attendee's cookie.</summary>
    public void Acknowledge(HttpContext context, AttendeeWrite write)
    {
        roster.Acknowledge(write.Attendee, write.Claims[write.Here].Site, write.Number);
        quota.Count(write.Attendee);
        if (write.KeepMarks)
        {
            write.Attendee.Kept(MarksOf(write.Here), time.GetTimestamp());
        }
        if (write.KeepCart)
        {
            write.Attendee.Kept(CartOf(write.Here), time.GetTimestamp());
        }
        ClaimCookie.Give(context, write.Id, write.Claims, write.HasOlderMarks);
    }

    public WriteReport Report(AttendeeWrite write, TestdbRoute route, long[] marks)
    {
        var seen = ImmutableArray.CreateBuilder<WriteRecord>(marks.Length);
        var lastOnly = false;
        for (var i = 0; i < marks.Length; i++)
        {
            var claim = write.Claims[i];
            if (claim.Last > 0)
            {
                var own = route.Endpoint == ownEndpoints[write.Here];
                var here = Math.Min(marks[i], claim.Count);
                seen.Add(roster.See(write.Attendee, new(claim.Site, route.Site, own, claim.Count, here)));
                lastOnly |= claim.First > 1;
            }
        }
        return new(seen.DrainToImmutable(), lastOnly);
    }

    private static int MarksOf(int site) => 2 * site;

    private static int CartOf(int site) => (2 * site) + 1;

    private static BadHttpRequestException OverQuota(HttpContext context, string advice)
    {
        context.Response.Headers.RetryAfter = "120";
        return new($"Too many carts were created from your address. {advice}", StatusCodes.Status429TooManyRequests);
    }

    private Attendee? Admit(HttpContext context, string id) =>
        (roster.Find(id) ?? (quota.TryTakeUnit(context, hasCookie: true) ? roster.Meet(id) : null)) is { } attendee
        && quota.TryWrite(context, attendee) ? attendee : null;

    /// <summary>The stage shows the status code of each attendee's last request, which is known when the response starts.</summary>
    private void RecordOutcome(HttpContext context, Attendee attendee, string site) => context.Response.OnStarting(() =>
    {
        if (!context.RequestAborted.IsCancellationRequested)
        {
            attendee.Answered(Outcomes.Of(context.Response.StatusCode), site, time.GetUtcNow());
        }
        return Task.CompletedTask;
    });

    private AttendeeWrite Begin(HttpContext context, TestdbSite site, string id, Attendee attendee, bool isChange)
    {
        RecordOutcome(context, attendee, site.Config.Name);
        var claims = ClaimCookie.Read(context.Request, id, testdb.Sites, out var isOlder);
        var here = 0;
        for (var i = 0; i < claims.Length; i++)
        {
            var last = Math.Max(claims[i].Last, attendee.Acknowledged(claims[i].Site).Last);
            if (claims[i].Site == site.Config.Name)
            {
                here = i;
                last++;
            }
            claims[i] = new(claims[i].Site, last);
        }
        var now = time.GetTimestamp();
        if (isOlder)
        {
            Volatile.Write(ref olderUntil, now + (long)(OlderFor.TotalSeconds * time.TimestampFrequency));
        }
        return new(id, attendee, claims, here)
        {
            Previous = attendee.Acknowledged(site.Config.Name).Last,
            HasOlderMarks = isOlder,
            MarksForOlder = now < Volatile.Read(ref olderUntil),
            KeepMarks = attendee.MustKeep(MarksOf(here), now, keepEvery),
            KeepCart = isChange && attendee.MustKeep(CartOf(here), now, keepEvery),
        };
    }
}
