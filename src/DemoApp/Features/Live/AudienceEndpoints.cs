using System.Collections.Immutable;
using DemoApp.Features.Audience;
using DemoApp.Redis;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.Live;

/// <summary>Publishes what attendees see, as counts and as one anonymous tile per attendee.</summary>
internal static class AudienceEndpoints
{
    private const int MostTiles = 1000;

    public static void MapAudience(this IEndpointRouteBuilder app) => app.MapGet("/api/v1/audience", Get).WithTags("Live").WithSummary(
        "Returns the outcomes of attendees' last requests and of their writes. With ?tiles=N, also the last N outcomes, newest first.");

    private static Ok<AudienceAnswer> Get(
        AudienceView audience, TestdbSites sites, RefreshRate refresh, HttpContext http, int? tiles)
    {
        http.Response.Headers.CacheControl = "no-store";
        var now = audience.Current;
        var routes = sites.All.ToDictionary(site => site.Config.Name, site => site.Health);
        var latest = audience.Latest().Select(last => (last.Outcome, IsStale: IsStale(last, routes[last.Site]))).ToArray();
        var shown = latest.Take(Math.Clamp(tiles ?? 0, 0, MostTiles)).ToArray();
        return TypedResults.Ok(new AudienceAnswer(
            now.At, now.Attendees, now.Outcomes, now.Sites, now.Writes, [.. shown.Select(tile => tile.Outcome)],
            [.. shown.Select(tile => tile.IsStale)], Count(isStale: true), Count(isStale: false), refresh.Seconds)
        {
            Replicas = audience.Replicas,
        });

        OutcomeCounts Count(bool isStale) =>
            latest.Where(one => one.IsStale == isStale).Aggregate(default(OutcomeCounts), (counts, one) => counts.With(one.Outcome));
    }

    private static bool IsStale(AttendeeOutcome last, TestdbHealth route) => route.Status switch
    {
        TestdbStatus.Serving => last.IsStale(Outcome.Ok, route.Since),
        TestdbStatus.Refused => last.IsStale(Outcome.Refused, route.Since),
        TestdbStatus.Silent => last.IsStale(Outcome.Silent, route.Since),
        _ => false,
    };
}

/// <param name="At">When it was counted.</param>
/// <param name="Attendees">How many attendees this replica remembers.</param>
/// <param name="Outcomes">What their last requests got.</param>
/// <param name="Sites">The same for each cluster's shop.</param>
/// <param name="Writes">What became of their writes.</param>
/// <param name="Tiles">Outcomes of single attendees, newest first.</param>
/// <param name="StaleTiles">For each tile, whether that attendee has not refreshed since their shop's state changed.</param>
/// <param name="StaleOutcomes">The part of the outcomes that is stale in this way.</param>
/// <param name="Fresh">The rest of the outcomes.</param>
/// <param name="RefreshSeconds">How often pages refresh themselves; 0 means never.</param>
internal sealed record AudienceAnswer(
    DateTimeOffset At, int Attendees, OutcomeCounts Outcomes, ImmutableArray<SiteOutcomes> Sites, WriteCounts Writes,
    ImmutableArray<Outcome> Tiles, ImmutableArray<bool> StaleTiles, OutcomeCounts StaleOutcomes, OutcomeCounts Fresh, int RefreshSeconds)
{
    /// <summary>How many replicas share their reports. The figures here cover only the one that answered.</summary>
    public int Replicas { get; init; }

    /// <summary>The number of attendees who have not refreshed since their shop's state changed.</summary>
    public int Stale => StaleOutcomes.Ok + StaleOutcomes.Refused + StaleOutcomes.Silent + StaleOutcomes.Other;
}
