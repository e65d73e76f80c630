using System.Diagnostics;
using System.Globalization;
using StackExchange.Redis;

namespace DemoApp.Redis.Tracing;

/// <summary>
/// Tells who traces how a call went: an activity for every attempt, and the sum of them on the activity of whoever called. Costs nothing
/// while nobody listens. Names are those of OpenTelemetry's semantic conventions for Redis, where they have one.
/// </summary>
internal static class TestdbTrace
{
    public const string Name = "DemoApp.Testdb";

    /// <summary>How the conventions name commands of different kinds that are sent together.</summary>
    private const string Pipeline = "PIPELINE";
    private static readonly ActivitySource Source = new(Name);

    public static Activity? Attempt(TestdbRoute route, AttemptKind kind)
    {
        var attempt = Source.StartActivity(Pipeline, ActivityKind.Client);
        if (attempt is not { IsAllDataRequested: true })
        {
            return attempt;
        }
        var colon = route.Endpoint.LastIndexOf(':');
        attempt.DisplayName = $"{Pipeline} {route.Endpoint}";
        return attempt.SetTag("db.system.name", "redis").SetTag("db.operation.name", Pipeline)
            .SetTag("server.address", route.Endpoint[..Math.Max(colon, 0)])
            .SetTag("server.port", int.TryParse(route.Endpoint[(colon + 1)..], CultureInfo.InvariantCulture, out var port) ? port : null)
            .SetTag("demoapp.endpoint", route.Endpoint).SetTag("demoapp.cluster", route.Cluster)
            .SetTag("demoapp.attempt", AttemptCounts.Word(kind));
    }

    /// <summary>For an exception filter: it looks on and never catches.</summary>
    public static bool Failed(Activity? attempt, Exception error)
    {
        attempt?.SetStatus(ActivityStatusCode.Error, error.Message).SetTag("error.type", error.GetType().FullName);
        if (error is RedisServerException)
        {
            // The first word of Redis' error, such as LOADING.
            attempt?.SetTag("db.response.status_code", error.Message.Split(' ', 2)[0]);
        }
        return false;
    }

    /// <param name="route">As it was asked for.</param>
    /// <param name="answered">Who answered; null: nobody did.</param>
    /// <param name="tries">0: the breaker let nothing through.</param>
    /// <param name="hedges">Those of the tries that ran beside another.</param>
    public static void Tell(TestdbRoute route, TestdbRoute? answered, int tries, int hedges, bool isBroken)
    {
        if (Source.HasListeners() && Activity.Current is { IsAllDataRequested: true } caller)
        {
            caller.SetTag("demoapp.site", route.Site).SetTag("demoapp.route", route.Service)
                .SetTag("demoapp.endpoint", (answered ?? route).Endpoint).SetTag("demoapp.cluster", answered?.Cluster)
                .SetTag("demoapp.attempts", tries).SetTag("demoapp.retries", Math.Max(0, tries - hedges - 1))
                .SetTag("demoapp.hedges", hedges).SetTag("demoapp.breaker", isBroken ? "open" : "closed");
        }
    }
}
