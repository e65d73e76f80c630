using DemoApp.Platform.Settings;

namespace DemoApp.Platform.Draining;

/// <summary>
/// The period between SIGTERM and shutdown: the program reports that it is not ready, and still answers every request. A load balancer or
/// the cluster's endpoints need this time to send traffic elsewhere.
/// </summary>
internal sealed class Drain(DrainOptions options)
{
    private volatile bool begun;

    public TimeSpan Period => options.Drain;

    /// <summary>Whether the program is draining: <c>/readyz</c> then fails, and connections are closed after each response.</summary>
    public bool Begun => begun;

    public void Begin() => begun = true;
}

/// <summary>Setting <c>Hosting:Drain</c>.</summary>
internal sealed record DrainOptions
{
    /// <summary>Zero by default, so that the program ends at once on a laptop.</summary>
    [Duration("00:00:00", "00:05:00", ErrorMessage = "a time with a unit, from 0s to 5m, such as 5s")]
    public TimeSpan Drain { get; init; }
}
