using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Operations.Kinds.Faults;

/// <param name="IsObserved">Whether the fault was seen to do what it should.</param>
/// <param name="Text">What was seen, as a sentence.</param>
internal sealed record FaultEffect(bool IsObserved, string Text);

/// <summary>The steps that look for a fault's effect. Chaos Mesh calls a fault injected even if it matches no traffic.</summary>
internal static class FaultEffects
{
    public static readonly StepFact<FaultEffect> Effect = new("effect");

    private const string StepId = "fault-effect";

    /// <summary>The delay of the fault slow, less its jitter.</summary>
    private static readonly TimeSpan MinDelay = TimeSpan.FromMilliseconds(80);

    /// <summary>The time that the slow probes themselves may take, on top of the pauses between them.</summary>
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(4);

    /// <summary>Fails without the effect, because the plan has promised an outage.</summary>
    public static OperationStep Silence(ClusterSnapshot cluster, string fault, TimeSpan probeInterval) =>
        new(cluster.Name, StepId, $"{cluster.Name}: {cluster.Database} stops responding")
        {
            Timeout = new(
                FaultKind.Timeout + probeInterval,
                $"the fault was injected, but {cluster.Database} still responded. It only affects DemoApp's pods in {cluster.Name}"),
            Check = (world, _) => world.Cluster(cluster.Name).Chaos.Find(fault) switch
            {
                _ when !world.Serves(cluster.Name) => Observed($"{Wording.Database(cluster)} does not respond."),
                { HasEnded: true } => StepProgress.Failed($"the fault ended before {cluster.Database} stopped responding"),
                _ => StepProgress.Waits("still responding"),
            },
        };

    /// <summary>Waits for several slow probes in a row, because a busy machine delays a single one just as much.</summary>
    public static OperationStep Delay(ClusterSnapshot cluster, string fault, TimeSpan probeInterval)
    {
        var timeout = ProbeTimeout + (TestdbHealth.RecentPings * probeInterval);
        return Watch(cluster, fault, $"{cluster.Database} responds slowly", timeout, world => world.Health(cluster.Name) switch
        {
            { RecentLatencies: { Length: TestdbHealth.RecentPings } latencies } when latencies.Min() >= MinDelay =>
                Observed($"{Wording.Database(cluster)} responds in {latencies.Min().TotalMilliseconds:0} ms."),
            { Status: TestdbStatus.Serving } => StepProgress.Waits($"{Wording.Database(cluster)} still responds without the delay"),
            _ => StepProgress.Waits($"{Wording.Database(cluster)} is not serving"),
        });
    }

    /// <summary>Leaves the fault in place without the effect, because an operator may report a cut link late.</summary>
    public static OperationStep LinkDown(ClusterSnapshot cluster, string fault) =>
        Watch(cluster, fault, "replication is down", FaultKind.Timeout, world => DataSource.Database(world.Cluster(cluster.Name)) switch
        {
            { IsReplicating: true } => StepProgress.Waits(
                $"{Wording.Database(cluster)} still reports its replication as up. The fault may miss some of the peers' addresses"),
            { IsReplicationDown: true } => Observed($"{Wording.Database(cluster)} reports its replication as down."),
            _ => NotObserved($"no REAADB in {cluster.Name} reports the status of the replication"),
        });

    /// <param name="check">While it waits, its detail says what is seen instead of the effect.</param>
    private static OperationStep Watch(
        ClusterSnapshot cluster, string fault, string name, TimeSpan timeout, Func<ObservedState, StepProgress> check) =>
        new(cluster.Name, StepId, $"{cluster.Name}: {name}")
        {
            Timeout = new(timeout, "no effect was observed") { Outcome = last => NotObserved(last.Detail!) },
            Check = (world, _) => (check(world), world.Cluster(cluster.Name).Chaos.Find(fault)) switch
            {
                ({ Over: false }, not { IsInjected: true }) => NotObserved($"the fault in {cluster.Name} ended first"),
                var (progress, _) => progress,
            },
        };

    private static StepProgress Observed(string text) => StepProgress.Done(text) with { Facts = Effect.Of(new(true, text)) };

    private static StepProgress NotObserved(string why) =>
        StepProgress.Skipped($"no effect was observed: {why}") with { Facts = Effect.Of(new(false, $"No effect was observed: {why}.")) };
}
