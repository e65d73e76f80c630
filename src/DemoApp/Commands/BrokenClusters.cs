using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Setup;
using DemoApp.Kubernetes;
using DemoApp.Platform.Targets;
using DemoApp.Redis;

namespace DemoApp.Commands;

/// <summary>Names each database that is down when DemoApp starts, and each real cluster that is broken when it ends.</summary>
internal static class BrokenClusters
{
    public static void PrintWhenStopping(WebApplication app) => app.Lifetime.ApplicationStopping.Register(() =>
    {
        var services = app.Services;
        if (services.GetRequiredService<Target>().Kind == TargetKind.Clusters && app.Lifetime.ApplicationStarted.IsCancellationRequested)
        {
            foreach (var line in DescribeAtExit(services.GetRequiredService<ObservedStates>().Current))
            {
                Console.WriteLine($"  {line}");
            }
        }
    });

    /// <summary>Gives the reasons of <c>demoapp check</c>. A database that has not been probed yet is left out.</summary>
    /// <param name="refusedWrite">The test write that a database has refused.</param>
    public static string[] DescribeAtStart(ObservedState world, WriteResult? refusedWrite = null)
    {
        return [.. world.Clusters.SelectMany(Describe)];

        string[] Describe(ClusterSnapshot cluster)
        {
            if (refusedWrite?.Site == cluster.Name)
            {
                return Format(SetupRules.Write(refusedWrite, world));
            }
            if (world.Health(cluster.Name) is not { IsDown: true })
            {
                return [];
            }
            if (world.Diagnose(cluster.Name).IsStarting)
            {
                return [$"{cluster.Name} is still starting. Its shop shows an error page until its database serves."];
            }
            return Format(SetupRules.Database(cluster, world));
        }

        static string[] Format(SetupCheck check) => [$"× {check.Cluster}: {check.Summary}", $"  {check.Remedy}"];
    }

    public static string[] DescribeAtExit(ObservedState world)
    {
        string[] lines = [.. world.Clusters.SelectMany(cluster => DescribeFaults(cluster).Concat(DescribeDatabase(cluster, world)))];
        return lines.Length == 0 ? [] : ["", .. lines, "You can also start DemoApp again, and reset everything."];
    }

    private static string[] DescribeFaults(ClusterSnapshot cluster)
    {
        string[] faults = [.. cluster.Chaos.Faults.Where(chaos => chaos is { IsShown: true, HasEnded: false }).Select(chaos => chaos.Name)];
        return faults.Length == 0
            ? [] : [$"{cluster.Name} still has a network fault. To end it:", $"  {EndFaultKind.Command(cluster, faults)}"];
    }

    private static string[] DescribeDatabase(ClusterSnapshot cluster, ObservedState world)
    {
        var repair = $"  {DatabaseRecovery.Line(cluster, DataSource.Of(cluster, world))}";
        return world.Diagnose(cluster.Name) switch
        {
            { Phase: ClusterPhase.Recovering } =>
                [$"{cluster.Name} is still in recovery. Once its rec is Running, repair its database:", repair],
            { IsUnrepaired: true } => [$"{cluster.Name} is still broken. To repair its database:", repair],
            _ when !cluster.Connected =>
                [$"DemoApp cannot reach {cluster.Name}, so it does not know whether that is broken:", $"  {cluster.Line("get", "rec")}"],
            { Nodes.Quorum: false } =>
            [
                $"{cluster.Name} has no quorum. If its pods do not return, recover it, and repair its database once its rec is Running:",
                $"  {RecoverySteps.PatchLine(cluster)}", repair,
            ],
            { Phase: ClusterPhase.Down, Repair: RepairNeed.Unknown } =>
                [$"The database in {cluster.Name} does not answer. If it waits for a repair:", repair],
            _ => [],
        };
    }
}
