using System.Text.Json.Serialization;
using DemoApp.Platform;

namespace DemoApp.Features.Diagnosis;

/// <summary>Where the whole outage stands. The workshop's goes Healthy, Breaking, Watching, FailingOver, Repairing, Repaired.</summary>
[JsonConverter(typeof(EnumNameConverter<OutagePhase>))]
internal enum OutagePhase
{
    /// <summary>Everything serves, and no failover is in place.</summary>
    Healthy,
    /// <summary>Everything serves, and a failover is in place.</summary>
    Prepared,
    /// <summary>A failure was accepted, or has begun.</summary>
    Breaking,
    /// <summary>The database has ready pods, but does not serve.</summary>
    Watching,
    /// <summary>A failover was set up during the outage, or only a shop's route is at fault.</summary>
    FailingOver,
    /// <summary>A repair is running, or the repaired cluster is waiting for its last pods.</summary>
    Repairing,
    /// <summary>The database serves again after a cluster recovery, and nobody has gone back to the start.</summary>
    Repaired,
    /// <summary>A failure without a cluster recovery has just ended.</summary>
    Recovered,
    /// <summary>A reset is running.</summary>
    Resetting,
    /// <summary>A story has ended, and the stage shows its closing screen.</summary>
    Closed,
}
