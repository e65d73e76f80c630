namespace DemoApp.Tester.Sentinel;

/// <summary>A change of the master, as the test saw it.</summary>
/// <param name="OldNode">The index of the server that was the master.</param>
/// <param name="CausedAt">When the master failed, or the switchover was asked for.</param>
/// <param name="SwitchedAt">When a Sentinel published <c>+switch-master</c>.</param>
/// <param name="ReplicaLeftAt">From when the old master's writes reached no replica.</param>
internal sealed record Failover(int OldNode, TimeSpan CausedAt, TimeSpan SwitchedAt, TimeSpan ReplicaLeftAt)
{
    /// <summary>When the Sentinels made a living old master a replica; null if it was not alive.</summary>
    public TimeSpan? DemotedAt { get; init; }
}
