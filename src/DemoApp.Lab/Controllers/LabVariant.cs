namespace DemoApp.Lab.Controllers;

/// <summary>
/// The documented ways in which a real Redis Enterprise may differ from the lab's default. A test registers one as a service. There is no
/// setting for it, because the manual and the talk describe the default.
/// </summary>
public sealed record LabVariant
{
    /// <summary>A database that waits for its repair has no endpoint, so it refuses connections instead of staying silent.</summary>
    public bool RefusesUntilRepair { get; init; }

    /// <summary>The pods return all at once, as with operators since 7.8.2-6.</summary>
    /// <remarks>It needs <c>Lab:Bootstrap</c>, because the StatefulSet in a cluster's image is ordered.</remarks>
    public bool StartsPodsInParallel { get; init; }

    /// <summary>The database returns from its disk without a person, as with <c>auto_recovery</c>.</summary>
    public bool RecoversByItself { get; init; }

    /// <summary>A deleted database pod keeps serving for a while.</summary>
    public bool ServesWhileTerminating { get; init; }

    /// <summary>No RedisEnterpriseDatabase describes the database.</summary>
    public bool LacksRedb { get; init; }

    /// <summary>No RedisEnterpriseActiveActiveDatabase describes the database.</summary>
    public bool LacksReaadb { get; init; }

    /// <summary>If it is set, a cluster recovery takes five minutes on this clock.</summary>
    public TimeProvider? SlowRecoveryClock { get; init; }
}
