using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Operations.Kinds;

/// <summary>A plan promises only what the setup can do.</summary>
public sealed class OwnSetupPlanTests
{
    private static readonly ObservedState Sound = Worlds.Of(Worlds.Seen("a"), Worlds.Seen("b"));
    private static readonly TestdbHealth Down = Worlds.Health("a", TestdbStatus.Refused);

    [Theory]
    [InlineData(true, "resyncs from b", "only_configuration")]
    [InlineData(false, "ActiveActive=true", "recover all")]
    public void Repair_OfADatabaseFromCrdbCli_ResyncsIfItIsDeclaredActiveActive(bool isDeclared, string plan, string command)
    {
        var config = new ClusterConfig("a", null, null, "redis", "a", "testdb") { IsActiveActive = isDeclared };
        var databases = SnapshotBuilder.Build(Sound.Clusters[0], config, new()).Databases;
        var world = With(Down) with { Clusters = [.. Sound.Clusters.Select(cluster => cluster with { Databases = databases })] };

        var draft = new RepairRequest("a").Draft(world);

        Assert.Contains(plan, string.Join(' ', draft.WillHappen), StringComparison.Ordinal);
        Assert.EndsWith(command, draft.Kubectl[0].Split(';')[0], StringComparison.Ordinal);
    }

    private static ObservedState With(TestdbHealth health) => Sound with { Testdb = Sound.Testdb.SetItem(0, health) };
}
