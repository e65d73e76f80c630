using DemoApp.Features.Room.Experiments;
using Xunit;

namespace DemoApp.Tests.ResultTables;

public sealed class FederatedDatabasesTests
{
    [Theory]
    [InlineData("silent all.federated", "a", "b")]
    [InlineData("b.silent all.federated", "b", "a")]
    public void Databases_OneSilentAndOneServing_AreNamed(string situation, string silent, string serving) =>
        Assert.Equal(new FederatedDatabases(silent, serving), FederatedDatabases.Find("a", Situation.Play(situation).World, []));

    [Theory]
    [InlineData("all.federated")]
    [InlineData("all.silent all.federated")]
    [InlineData("refused all.federated")]
    [InlineData("silent b.unprobed all.federated")]
    [InlineData("silent b.no-endpoint all.federated")]
    [InlineData("silent federated-remote")]
    [InlineData("silent")]
    public void Databases_InAnyOtherState_AreNotNamed(string situation) =>
        Assert.Null(FederatedDatabases.Find("a", Situation.Play(situation).World, []));

    [Fact]
    public void Databases_WithASecondServingOne_AreNotNamed()
    {
        var world = Situation.Play("clusters=3 silent all.federated").World;
        var first = world.Clusters[0] with { Federated = world.Clusters[0].Federated?.Add(new("c:6379", null, Ready: true)) };
        world = world with { Clusters = world.Clusters.SetItem(0, first) };

        Assert.Null(FederatedDatabases.Find("a", world, []));
    }
}
