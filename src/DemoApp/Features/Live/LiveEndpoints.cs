using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using DemoApp.Features.Operations;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Features.Live;

/// <summary>The doors of the feed: hub, server-sent events and plain JSON, all with the same messages.</summary>
internal static class LiveEndpoints
{
    public const int OperationsShown = 20;
    private static readonly TimeSpan Reconnect = TimeSpan.FromSeconds(1);

    /// <param name="mode">lab or real: shown, nothing depends on it.</param>
    public static IServiceCollection AddLive(this IServiceCollection services, string mode)
    {
        services.AddSingleton<FeedSeats>();
        services.AddSignalR(o => o.MaximumReceiveMessageSize = LiveHub.LargestMessage)
            .AddJsonProtocol(json => json.PayloadSerializerOptions.Converters.Add(new LiveMessage.AsWritten()));
        services.AddSingleton<ClusterViews>();
        services.AddSingleton<LiveClients>();
        services.AddSingleton(new LiveMode(mode));
        services.AddSingleton(s => LiveFeeds.New(
            s.GetRequiredService<ClusterViews>(), s.GetRequiredService<OperationLog>(), s.GetRequiredService<TimeProvider>(),
            s.GetRequiredService<LiveMode>(), s.GetRequiredService<HiddenStory>(), hidesCause: false));
        services.AddSingleton<LiveFeeds>();
        services.AddHostedService<LivePublisher>();
        services.ConfigureSwaggerGen(options => options.DocumentFilter<LiveDocumentFilter>());
        return services;
    }

    public static void AddHiddenStory(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddOptions<StoryOptions>().BindAndValidate(configuration.GetSection("Story")).ValidateOnStart();
        services.AddSingleton<HiddenStory>();
        services.AddSingleton<IHostedService>(s =>
            ActivatorUtilities.CreateInstance<LivePublisher>(s, s.GetRequiredService<LiveFeeds>().WithoutCause, LiveTopic.Clusters));
    }

    public static void MapLive(this IEndpointRouteBuilder app)
    {
        var hub = app.MapHub<LiveHub>("/hubs/live", options =>
        {
            // Polling would leave connections that hold no request, and nobody counts those.
            options.Transports = HttpTransportType.WebSockets | HttpTransportType.ServerSentEvents;
            options.ApplicationMaxBufferSize = LiveHub.LargestMessage;
        });
        hub.Add(FeedSeats.Need);
        hub.Add(HubOrigin.Demand);
        hub.Add(ReplicaNegotiation.Accept);
        var api = app.MapGroup("/api/v1").WithTags("Live");
        api.MapGet("/live", Snapshot).Produces<SnapshotMessage>().WithSummary("Returns the live feed's current snapshot.");
        var stream = api.MapGet("/live/stream", StreamAsync).Produces<string>(200, "text/event-stream").ProducesProblem(400)
            .WithSummary("Streams the live feed as server-sent events: a snapshot, then changes. Resume with Last-Event-ID or ?after=.")
            .WithDescription("The stream ends after ?limit= messages, and otherwise never.");
        ((IEndpointConventionBuilder)stream).Add(FeedSeats.Need);
        var clusters = app.MapGroup("/api/v1/clusters").WithTags("Clusters");
        clusters.MapGet("/", (ClusterViews views, HiddenStory story, HttpContext http) => TypedResults.Json(views.Current, story.JsonFor(http.User)))
            .Produces<ClusterView[]>().WithSummary("Returns every cluster as last observed.");
        clusters.MapGet("/{cluster}", Find).Produces<ClusterView>().ProducesProblem(404)
            .WithSummary("Returns one cluster as last observed.");
    }

    private static FileContentHttpResult Snapshot(LiveFeeds feeds, HttpContext http)
    {
        http.Response.Headers.CacheControl = "no-store";
        return TypedResults.Bytes(feeds.For(http.User).Snapshot().Json, "application/json; charset=utf-8");
    }

    private static IResult StreamAsync(
        LiveFeeds feeds, LiveClients clients, HttpContext http, [FromHeader(Name = "Last-Event-ID")] string? last, string? after,
        int? limit)
    {
        if (limit < 1)
        {
            return TypedResults.Problem("limit must be at least 1.", statusCode: 400, title: "Invalid limit");
        }

        http.Response.Headers.CacheControl = "no-store";
        http.Response.Headers["X-Accel-Buffering"] = "no";
        var events = Events(feeds.For(http.User), clients, last ?? after, http.RequestAborted);
        return TypedResults.ServerSentEvents(events.Take(http.IsHeadRequest() ? 0 : limit ?? int.MaxValue));
    }

    private static async IAsyncEnumerable<SseItem<byte[]>> Events(
        LiveFeed feed, LiveClients clients, string? after, [EnumeratorCancellation] CancellationToken left)
    {
        clients.EventsCame();
        try
        {
            await foreach (var message in feed.SubscribeAsync(after, left))
            {
                yield return new(message.Json) { EventId = message.Id, ReconnectionInterval = Reconnect };
            }
        }
        finally
        {
            clients.EventsLeft();
        }
    }

    private static Results<JsonHttpResult<ClusterView>, ProblemHttpResult> Find(string cluster, ClusterViews views, HiddenStory story, HttpContext http) =>
        views.Find(cluster) is { } found
            ? TypedResults.Json(found, story.JsonFor(http.User))
            : TypedResults.Problem($"There is no cluster {cluster}. Use one of {string.Join(", ", views.Current.Select(c => c.Name))}.",
                statusCode: 404, title: "No such cluster");
}
