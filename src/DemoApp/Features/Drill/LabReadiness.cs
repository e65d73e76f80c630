using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Diagnosis;
using DemoApp.Features.Operations.Stories;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Drill;

/// <summary>
/// Waits until the lab has settled. After a restore the databases serve before all pods are back, and an incident that began then would
/// show symptoms, and count damage, that are not its own.
/// </summary>
internal sealed class LabReadiness(ObservedStates states, DrillSteps steps, TimeProvider time)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    /// <exception cref="TimeoutException">The lab does not settle.</exception>
    public async Task WaitAsync(CancellationToken ct)
    {
        var started = time.GetTimestamp();
        while (await FindProblemAsync(ct) is { } problem)
        {
            if (time.GetElapsedTime(started) > Timeout * Math.Max(1, states.Current.Pace))
            {
                throw new TimeoutException($"the lab has not settled. {problem} Fix that, or start DemoApp with --Lab:Reset=true");
            }
            await Task.Delay(steps.Interval, time, ct);
        }
    }

    private async Task<string?> FindProblemAsync(CancellationToken ct)
    {
        if (StateDrift.Of(states.Current) is [var drift, ..])
        {
            return drift;
        }
        foreach (var cluster in states.Current.Clusters)
        {
            var nodes = Quorum.Of(cluster);
            if (nodes.Ready < nodes.Size || nodes.Pods.Any(pod => pod.IsDeleting))
            {
                return $"Not all database pods in {cluster.Name} are ready.";
            }
            if (cluster.Databases.Any(database => database.IsReplicationDown))
            {
                return $"The replication of {cluster.Name} is down.";
            }
            var specs = await states.Commands(cluster.Name).Drill.ReadSpecsAsync(ct);
            if (Array.Find([DrillSpecs.Shop, DrillSpecs.Operator], specs.IsRollingOut) is { } deployment)
            {
                return $"The Deployment {deployment} in {cluster.Name} is not ready.";
            }
        }
        return null;
    }
}
