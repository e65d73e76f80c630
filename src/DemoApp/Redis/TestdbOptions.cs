using System.Collections.Immutable;
using DemoApp.Platform.Settings;

namespace DemoApp.Redis;

/// <summary>Section <c>Testdb</c>, whose times hold for every site, and the sites of section <c>Clusters</c>.</summary>
internal sealed record TestdbOptions
{
    private const string Min = "00:00:00.010";
    private const string Max = "00:01:00";

    /// <summary>The first is the home site.</summary>
    public ImmutableArray<SiteConfig> Sites { get; internal set; } = [];

    /// <summary>Longest wait of one request for its answer; past it the request fails as "no answer".</summary>
    [Duration(Min, Max)]
    public TimeSpan Deadline { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Pause between two PINGs of the prober while the database serves.</summary>
    [Duration(Min, Max)]
    public TimeSpan ProbeInterval { get; init; } = TimeSpan.FromMilliseconds(150);

    /// <summary>The same once nobody has asked for <see cref="QuietAfter"/>.</summary>
    [Duration(Min, Max)]
    public TimeSpan QuietProbeInterval { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Time without a request after which the prober looks at <see cref="QuietProbeInterval"/>.</summary>
    [Duration(Min, Max)]
    public TimeSpan QuietAfter { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long a probe waits before the database counts as silent. A value below <see cref="Deadline"/> would open the breaker on a
    /// database that is only slow, as on a busy machine, and fail requests that it would have answered in time.
    /// </summary>
    [Duration(Min, Max)]
    public TimeSpan ProbeLimit { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Pause between the starts of two PINGs while the database is down; they overlap.</summary>
    [Duration(Min, Max)]
    public TimeSpan RetryInterval { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Time without an answer after which a request is sent a second time, over another connection of its route. Long enough that a
    /// database which is well does not see it, short enough that two of them fit into the <see cref="Deadline"/>.
    /// </summary>
    [Duration(Min, Max)]
    public TimeSpan HedgeAfter { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>The route of a site whose ConfigMap has not been readable since the start, for example without any API server.</summary>
    public string FallbackRoute { get; init; } = TestdbRoute.Own;

    /// <summary>How long the site's own database must have answered without a break before the route <c>group</c> returns to it.</summary>
    [Duration(Min, Max)]
    public TimeSpan FailbackAfter { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How far two databases that replicate to each other may be apart and still count as caught up.</summary>
    [Duration(Min, Max)]
    public TimeSpan FailbackLag { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Pause between two looks at the endpoints behind a service while attendees ask.</summary>
    [Duration(Min, Max)]
    public TimeSpan EndpointProbeInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The same once nobody has asked for <see cref="QuietAfter"/>.</summary>
    [Duration(Min, Max)]
    public TimeSpan QuietEndpointProbeInterval { get; init; } = TimeSpan.FromSeconds(10);
}
