using DemoApp.Platform.Errors;
using DemoApp.Redis.Routes;
using Polly.CircuitBreaker;

namespace DemoApp.Redis.Tracing;

/// <summary>Joins a request's own attempts with the last observation of its Service. It asks neither Redis nor Kubernetes.</summary>
internal sealed class RequestDescriber(SiteConfig site, TestdbOptions options)
{
    /// <summary>Returns the number of ready endpoints of a route's Service, or null if that is unknown or hidden.</summary>
    public Func<string, int?> CountEndpoints { get; set; } = _ => null;

    public RequestFacts Describe(TestdbRoute route, ConnectionSelector selector, Exception? error, TimeSpan waited)
    {
        var isBreakerOpen = error is BrokenCircuitException;
        var hasReplied = error is null;
        var timeout = isBreakerOpen ? options.ProbeLimit : options.Deadline;
        var endpoints = CountEndpoints(route.Service);
        if (hasReplied && endpoints == 0)
        {
            // An open connection can outlive its endpoint, and the watch may be behind.
            endpoints = null;
        }
        return new(Math.Round(waited.TotalMilliseconds, 2), selector.Attempts.Count, isBreakerOpen, DatabaseOutcome.Replied)
        {
            Service = FindService(route),
            Endpoints = endpoints,
            RepliedBy = hasReplied ? FindCluster(selector.Winner!.Member) : null,
            TimeoutMs = timeout.TotalMilliseconds,
        };
    }

    private string? FindService(TestdbRoute route) => route.Service switch
    {
        TestdbRoute.Own when site.Settings.Kubernetes => site.Settings.ServiceOrDefault,
        TestdbRoute.Federated => TestdbRoute.Federated,
        _ => null,
    };

    /// <summary>Behind the federated Service, only the server's id tells which database has replied.</summary>
    private string? FindCluster(RouteMember member)
    {
        if (member.Route.Service != TestdbRoute.Federated)
        {
            return member.Route.Cluster;
        }
        var matches = options.Sites.Where(other => member.Identity is { } id && other.Access.ServerId == id);
        return matches.ToArray() is [var only] ? only.Name : null;
    }
}
