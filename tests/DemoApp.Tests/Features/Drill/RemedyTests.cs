using DemoApp.Features.Drill;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Chaos;
using DemoApp.Tests.Features.Diagnosis;
using DemoApp.Tests.Features.Operations;
using Xunit;

namespace DemoApp.Tests.Features.Drill;

public sealed class RemedyTests
{
    private static readonly Setup BrokenA = new("a", "b", "name", IsSlow: false, []);

    [Theory]
    [InlineData(3, "ok", false, 0)]
    [InlineData(3, "ok", true, 1)]
    [InlineData(3, "flag", false, 2)]
    [InlineData(3, "0", false, 3)]
    [InlineData(1, "0", false, 2)]
    public void Detour_OfARecovery_HasOnlyTheCommandsThatAreLeft(int incident, string words, bool isAwaitingRecovery, int commands)
    {
        var facts = Facts.Parse(words);
        var cluster = Worlds.Seen("a") with { Rec = facts.Rec, Pods = facts.Quorum.Pods };
        var objects = new DrillObjects { HasOperator = true, HasShop = true, IsAwaitingRecovery = isAwaitingRecovery };
        objects = objects with { Uids = objects.Uids.Add($"rec/{cluster.RecName}", "uid") };
        var scene = new Scene(BrokenA, Worlds.Of(cluster, Worlds.Seen("b")));
        var detours = new Detours(scene, Incidents.Find(incident), cluster, objects, new DrillSpecs([], [], HasRouteMap: true));

        Assert.Equal(commands, detours.Find().Sum(hint => hint.Commands.Length));
    }

    [Fact]
    public void Cause_InAHealthyCluster_IsGoneForEveryIncident() =>
        Assert.All(Incidents.All, incident => Assert.Null(incident.FindCause(Healthy())));

    [Theory]
    [InlineData(6)]
    [InlineData(7)]
    [InlineData(8)]
    [InlineData(1)]
    public void Cause_WhileTheDatabaseRejectsWrites_Remains(int incident) =>
        Assert.NotNull(Incidents.Find(incident).FindCause(Healthy() with { AcceptsWrites = false }));

    [Fact]
    public void Cause_WhileTheServiceAlsoSelectsTheWrongLabel_Remains()
    {
        var objects = new DrillObjects { Selector = [DrillCommands.EndpointLabel, DrillCommands.WrongLabel] };

        Assert.NotNull(Incidents.Find(8).FindCause(Healthy() with { Objects = objects }));
    }

    [Fact]
    public void Cause_WithoutAReadyEndpointInAnotherCluster_Remains()
    {
        var missing = Worlds.Seen("a") with { Federated = null };
        var local = missing with { Federated = [new("a:1", null, true), new("a:2", "a-0", true), new("b:1", "b/b-0", false)] };

        Assert.NotNull(Incidents.Find(5).FindCause(Healthy() with { Cluster = missing }));
        Assert.NotNull(Incidents.Find(5).FindCause(Healthy() with { Cluster = local }));
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void Cause_OfAPausedExperiment_RemainsUntilItIsDeleted(bool isDeleted, bool remains)
    {
        var experiment = new NetworkChaos(BrokenA.Name, "partition", IsInjected: false) { IsDeleted = isDeleted };
        var cluster = Worlds.Seen("a") with { Chaos = new(true, true, true, [experiment]) };

        Assert.Equal(remains, Incidents.Find(3).FindCause(Healthy() with { Cluster = cluster }) is not null);
    }

    [Fact]
    public void Cause_WhileTheNodeIsCordoned_Remains() =>
        Assert.NotNull(Incidents.Find(7).FindCause(Healthy() with { Objects = new() { IsCordoned = true } }));

    private static Evidence Healthy()
    {
        var cluster = Worlds.Seen("a") with { Federated = [new("b:1", "b/b-0", true)] };
        var objects = new DrillObjects { IsCordoned = false, MemorySize = "256MB", Selector = [DrillCommands.EndpointLabel] };
        return new(BrokenA, cluster, objects, AcceptsWrites: true);
    }
}
