using System.Collections.Immutable;
using DemoApp.Platform.Settings;
using DemoApp.Redis.Connections;

namespace DemoApp.Redis;

/// <summary>
/// Section <c>Testdb</c>, whose times hold for every site, and the sites of section <c>Clusters</c>. A time that the user has not set
/// follows the times that it depends on, so that one setting is enough.
/// </summary>
internal sealed record TestdbOptions
{
    private const string Min = "00:00:00.010";
    private const string Max = "00:01:00";

    /// <summary>The first is the home site.</summary>
    public ImmutableArray<SiteConfig> Sites { get; internal set; } = [];

    /// <summary>Longest wait of one request for its answer; past it the request fails as "no answer".</summary>
    [Duration(Min, Max)]
    public TimeSpan Deadline { get => IfSet(field) ?? TimeSpan.FromSeconds(UsesPortForward ? 2 : 1); init; }

    /// <summary>Pause between two PINGs of the prober while the database serves.</summary>
    [Duration(Min, Max)]
    public TimeSpan ProbeInterval { get => IfSet(field) ?? TimeSpan.FromMilliseconds(UsesPortForward ? 500 : 150); init; }

    /// <summary>The same once nobody has asked for <see cref="QuietAfter"/>.</summary>
    [Duration(Min, Max)]
    public TimeSpan QuietProbeInterval { get => IfSet(field) ?? Longer(TimeSpan.FromSeconds(2), ProbeInterval); init; }

    /// <summary>Time without a request after which the prober looks at <see cref="QuietProbeInterval"/>.</summary>
    [Duration(Min, Max)]
    public TimeSpan QuietAfter { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long a probe waits before the database counts as silent. A value below <see cref="Deadline"/> would open the breaker on a
    /// database that is only slow, as on a busy machine, and fail requests that it would have answered in time.
    /// </summary>
    [Duration(Min, Max)]
    public TimeSpan ProbeLimit { get => IfSet(field) ?? Longer(TimeSpan.FromSeconds(UsesPortForward ? 3 : 1), Deadline); init; }

    /// <summary>Pause between the starts of two PINGs while the database is down; they overlap.</summary>
    [Duration(Min, Max)]
    public TimeSpan RetryInterval { get => IfSet(field) ?? TimeSpan.FromMilliseconds(UsesPortForward ? 500 : 50); init; }

    /// <summary>
    /// Time without an answer after which a request is sent a second time, over another connection of its route. Long enough that a
    /// database which is well does not see it, short enough that two of them fit into the <see cref="Deadline"/>.
    /// </summary>
    [Duration(Min, Max)]
    public TimeSpan HedgeAfter
    {
        get => IfSet(field) ?? Shorter(TimeSpan.FromMilliseconds(UsesPortForward ? 800 : 200), Deadline * 0.4);
        init;
    }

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
    public TimeSpan QuietEndpointProbeInterval { get => IfSet(field) ?? Longer(TimeSpan.FromSeconds(10), EndpointProbeInterval); init; }

    /// <summary>A probe on a new port-forward costs the API server a TLS handshake, and takes four round trips instead of two.</summary>
    internal bool UsesPortForward { get; set; }

    /// <summary>The keys that the <see cref="KeyCheck"/> reads.</summary>
    internal ImmutableArray<FixedKey> FixedKeys { get; set; } = [];

    /// <summary>None of these times may be zero, so zero means that it is not set.</summary>
    private static TimeSpan? IfSet(TimeSpan time) => time == TimeSpan.Zero ? null : time;

    private static TimeSpan Longer(TimeSpan a, TimeSpan b) => a > b ? a : b;

    private static TimeSpan Shorter(TimeSpan a, TimeSpan b) => a < b ? a : b;
}
