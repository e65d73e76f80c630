using DemoApp.Features.Audience;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;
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
        AudienceView audience, TestdbSites sites, RefreshRate refresh, RoomPredictions predictions, ExperimentObserver experiment,
        HttpContext http, int? tiles)
    {
        http.Response.Headers.CacheControl = "no-store";
        var room = audience.Room;
        var routes = sites.All.ToDictionary(site => site.Config.Name, site => site.Health);
        var (fresh, stale) = room.SplitByStaleness(IsStaleNow);
        var shown = room.Latest.Take(Math.Clamp(tiles ?? 0, 0, MostTiles)).ToArray();
        return TypedResults.Ok(new AudienceAnswer(
            room.At, room.Attendees, room.Outcomes, room.Sites, room.Writes, [.. shown.Select(last => last.Outcome)],
            [.. shown.Select(IsStaleNow)], stale, fresh, refresh.Seconds)
        {
            Replicas = 1 + audience.Peers.Count,
            Predictions = predictions.Describe(),
            Experiment = experiment.Describe(),
        });

        // Another replica may serve a site that this one does not have.
        bool IsStaleNow(AttendeeOutcome last) => routes.TryGetValue(last.Site, out var route) && IsStale(last, route);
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
/// <param name="Attendees">How many attendees the replicas remember.</param>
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
    /// <summary>How many replicas the figures cover. Those of the other replicas are a few seconds old.</summary>
    public int Replicas { get; init; }

    /// <summary>The questions that the talk, or the lab's team, has been asked so far.</summary>
    public ImmutableArray<PredictionView> Predictions { get; init; } = [];

    /// <summary>The slide of the experiment that the talk shows, with its results. Null on any other slide.</summary>
    public ExperimentView? Experiment { get; init; }

    /// <summary>The number of attendees who have not refreshed since their shop's state changed.</summary>
    public int Stale => StaleOutcomes.Ok + StaleOutcomes.Refused + StaleOutcomes.Silent + StaleOutcomes.Other;
}
