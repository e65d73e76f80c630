using System.Diagnostics;
using System.Globalization;
using DemoApp.Redis.Routes;
using StackExchange.Redis;

namespace DemoApp.Redis.Tracing;

/// <summary>Makes a span for each call and each of its attempts. Names follow OpenTelemetry's semantic conventions for Redis.</summary>
internal static class TestdbTrace
{
    public const string Name = "DemoApp.Testdb";

    /// <summary>The conventions use this name for commands of different kinds that are sent together.</summary>
    private const string Pipeline = "PIPELINE";

    private static readonly ActivitySource Source = new(Name);

    /// <summary>A call outside of a request or an operation starts no trace.</summary>
    public static Activity? StartCall() => Activity.Current is null ? null : Source.StartActivity("testdb batch");

    public static Activity? StartAttempt(Attempt attempt)
    {
        var span = Source.StartActivity(Pipeline, ActivityKind.Client);
        if (span is not { IsAllDataRequested: true })
        {
            return span;
        }
        var route = attempt.Member.Route;
        var colon = route.Endpoint.LastIndexOf(':');
        span.DisplayName = $"{Pipeline} {route.Endpoint}";
        return span.SetTag("db.system.name", "redis").SetTag("db.operation.name", Pipeline)
            .SetTag("server.address", colon < 0 ? route.Endpoint : route.Endpoint[..colon])
            .SetTag("server.port", int.TryParse(route.Endpoint[(colon + 1)..], CultureInfo.InvariantCulture, out var port) ? port : null)
            .SetTag("demoapp.endpoint", route.Endpoint).SetTag("demoapp.cluster", route.Cluster)
            .SetTag("demoapp.attempt", AttemptCounts.Label(attempt.Kind));
    }

    public static void SetError(Activity? span, Exception error)
    {
        span?.SetStatus(ActivityStatusCode.Error, error.Message).SetTag("error.type", error.GetType().FullName);
        if (error is RedisServerException)
        {
            // The first word of an error reply is its code, such as LOADING.
            span?.SetTag("db.response.status_code", error.Message.Split(' ', 2)[0]);
        }
    }

    /// <summary>Tags the call's span and its parent, the request, with who replied and how many attempts that took.</summary>
    public static void SetSummary(Activity? call, ConnectionPool pool, ConnectionSelector selector)
    {
        if (call is not { IsAllDataRequested: true })
        {
            return;
        }
        var replied = selector.Winner?.Member.Route;
        foreach (var span in (Activity?[])[call, call.Parent])
        {
            span?.SetTag("demoapp.site", pool.Route.Site).SetTag("demoapp.route", pool.Route.Service)
                .SetTag("demoapp.endpoint", (replied ?? pool.Route).Endpoint).SetTag("demoapp.cluster", replied?.Cluster)
                .SetTag("demoapp.attempts", selector.Attempts.Count)
                .SetTag("demoapp.retries", selector.Attempts.Count(attempt => attempt.Kind == AttemptKind.Retry))
                .SetTag("demoapp.hedges", selector.Attempts.Count(attempt => attempt.Kind == AttemptKind.Hedge))
                .SetTag("demoapp.breaker", pool.IsBreakerOpen ? "open" : "closed");
        }
    }
}
