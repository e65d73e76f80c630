using System.Collections.Immutable;
using DemoApp.Features.Operations;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Drill;

/// <summary>Records what the learner changes, and decides what the fix has achieved.</summary>
internal sealed class DrillJudge(DrillStore store, IDrillLab lab, OperationLog log, ObservedStates states)
{
    private const int MaxEvents = 200;

    /// <summary>Adds the given events, and the writes that the API servers have seen since the last call.</summary>
    public void Record(string id, params IEnumerable<DrillEvent> events) => store.Update(id, drill =>
    {
        var incident = Incidents.Find(drill.Incident);
        foreach (var write in lab.TakeWrites().Where(write => write.At >= drill.StartedAt && write.At <= (drill.EndedAt ?? write.At)))
        {
            var isBroken = write.Cluster == drill.Setup.Cluster;
            var cost = DamageRules.FindCost(
                write, states.Current.Cluster(write.Cluster), isBroken && incident.StopsDatabase, isBroken && incident.IsNodeOffLimits);
            var seconds = (drill with { EndedAt = write.At }).SecondsAt(write.At);
            var damage = cost is null ? null : $"In {write.Cluster} you {write.Describe()}. {cost}";
            drill = drill with
            {
                Events = drill.Events.Add(new(seconds, write.Verb == "exec" ? "command" : "change", write.Cluster, write.Describe())),
                Damage = damage is null || drill.Damage.Contains(damage) ? drill.Damage : drill.Damage.Add(damage),
            };
        }

        return drill with { Events = [.. drill.Events.Concat(events).TakeLast(MaxEvents)] };
    });

    /// <summary>Ends a drill whose shops work again, with the verdict on its fix.</summary>
    public async Task SolveAsync(DrillRecord drill, DateTimeOffset at, DrillCheck check, Canary canary, CancellationToken ct)
    {
        var world = states.Current;
        ImmutableArray<string> down = [.. world.Names.Where(name => !world.Answers(name))];
        var lost = await check.CountLostAsync(world, ct);

        // A database that is down may still have its shop's last writes on disk.
        var gone = lost?.Where(shop => !down.Contains(shop.Key)).Sum(shop => shop.Value);
        string[] dataLoss = gone > 0 ? [$"{gone} acknowledged test writes were deleted. In production they would be customers' data."] : [];

        var faults = await FindFaultsAsync(drill, world, canary, ct);
        var isFailoverRepaired =
            drill.Round.Causes[0].Kind == Causes.Label && world.Route(drill.Setup.Cluster).Service == ClusterConfig.Federated;
        var detours = world.Routes.Where(route => route.Service != ClusterConfig.Own)
            .Select(route => $"The shop in {route.Site} uses the route {route.Service}.");

        // A reset cancels the operation before it changes anything.
        store.Update(drill.Id, now => now.IsOver || log.Find(now.Id) is not { IsRunning: true } ? now : now.End(DrillStatus.Solved, at) with
        {
            LostWrites = lost?.Values.Sum(),
            StillDown = down,
            Damage = now.Damage.AddRange(dataLoss),
            Remaining = [.. faults, .. detours],
            IsRepaired = faults.Count == 0 || isFailoverRepaired,
        });
    }

    private async Task<List<string>> FindFaultsAsync(DrillRecord drill, ObservedState world, Canary canary, CancellationToken ct)
    {
        List<string> faults = [];
        foreach (var name in world.Names)
        {
            if (!world.Answers(name))
            {
                faults.Add($"The database in {name} still does not answer its shop.");
            }
            else if (!await canary.AcceptsWritesAsync(name, ct))
            {
                faults.Add($"The database in {name} still rejects writes.");
            }
        }

        var broken = drill.Setup.Cluster;
        if (world.Cluster(broken).Chaos.Find(drill.Setup.Name) is { IsDeleted: false })
        {
            faults.Add($"The experiment {drill.Setup.Name} still exists in {broken}.");
        }
        if ((await states.Commands(broken).Drill.ReadAsync(ct)).HasWrongSelector)
        {
            faults.Add($"The database's Service in {broken} still has the wrong selector, and misses the pod after its next restart.");
        }

        return faults;
    }
}
