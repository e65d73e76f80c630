using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Stories;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Operations.Setup;

/// <summary>
/// Checks whether the talk would work, by planning its acts without starting them. It changes nothing but one key that expires. A check
/// that depends on a failed one is left out, so that one mistake is reported once.
/// </summary>
internal sealed class SetupChecker(ObservedStates states, OperationAccess access, WriteCheck writeCheck)
{
    private static readonly OperationCaller Caller = new("the setup check");

    public async Task<SetupReport> RunAsync(CancellationToken ct)
    {
        await states.Looked.WaitAsync(ct);
        var world = states.Current;
        var clusters = Task.WhenAll(world.Clusters.Select(cluster => CheckClusterAsync(cluster, world, ct)));
        List<SetupCheck> checks = [];
        if (world.Names.All(world.Serves))
        {
            var parts = await Task.WhenAll(CheckWritesAsync(ct), CheckSharedActsAsync(world, ct));
            checks.AddRange(parts.SelectMany(part => part));
        }

        var byCluster = (await clusters).SelectMany(part => part).Concat(checks).GroupBy(check => check.Cluster);
        return new([.. byCluster.SelectMany(group => group)]);
    }

    private async Task<List<SetupCheck>> CheckClusterAsync(ClusterSnapshot cluster, ObservedState world, CancellationToken ct)
    {
        var (name, database) = (cluster.Name, SetupRules.Database(cluster, world));
        if (!cluster.HasKubernetes)
        {
            return [database];
        }

        var api = SetupRules.ApiServer(cluster);
        if (api.Status == CheckStatus.Fail)
        {
            return [api, database];
        }
        if (cluster.Rec is null)
        {
            return [api, SetupRules.Rec(cluster), database];
        }

        var permissions = await Task.WhenAll(
            ReviewAsync(name, StoryActs.Break, "break the cluster", new BreakRequest([name]).Draft(world), ct),
            ReviewAsync(name, StoryActs.Repair, "repair the database", new RepairRequest(name).Draft(world), ct));
        List<SetupCheck> checks = [api, SetupRules.Rec(cluster), .. permissions, database];
        if (world.Names.All(world.Serves))
        {
            checks.Add(SetupRules.Repair(cluster, world));
        }
        return checks;
    }

    private async Task<List<SetupCheck>> CheckWritesAsync(CancellationToken ct)
    {
        var writes = await writeCheck.RunAsync(ct);
        // The write check has also read the servers' ids.
        var world = states.Current;
        var distinct = SetupRules.Distinct(world);
        if (distinct.Status == CheckStatus.Fail)
        {
            return [distinct];
        }

        var checks = writes.ConvertAll(write => SetupRules.Write(write, world));
        return world.Clusters.Length > 1 ? [.. checks, distinct] : checks;
    }

    private async Task<List<SetupCheck>> CheckSharedActsAsync(ObservedState world, CancellationToken ct)
    {
        if (world.Clusters.Any(cluster => cluster is not { Connected: true, Rec: not null }))
        {
            return [];
        }

        var failover = StorySettings.From(new(), world).Away(world);
        List<SetupCheck> checks = [SetupRules.Failover(failover, world)];
        if (failover is not null)
        {
            checks.Add(await ReviewAsync(null, StoryActs.Federate, "fail the shop over", failover.Draft(world), ct));
        }
        checks.Add(await ReviewAsync(null, StoryActs.Reset, "reset everything", ResetKind.Request.Draft(world), ct));
        return checks;
    }

    private async Task<SetupCheck> ReviewAsync(string? cluster, string act, string purpose, OperationDraft draft, CancellationToken ct) =>
        SetupRules.Permissions(cluster, act, purpose, await access.ReviewAsync(draft, Caller, fresh: true, ct));
}
