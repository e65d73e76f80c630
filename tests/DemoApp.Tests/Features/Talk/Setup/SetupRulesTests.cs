using DemoApp.Features.Talk.Setup;
using DemoApp.Platform.Targets;
using DemoApp.Tests.ResultTables;
using Xunit;

namespace DemoApp.Tests.Features.Talk.Setup;

public sealed class SetupRulesTests
{
    [Theory]
    [InlineData("refused", "It is down (connection refused). A reset on the console brings it back.")]
    [InlineData("no-rec refused", "It has gone down (connection refused). Start or resume the server.")]
    [InlineData("cold refused never-answered", "It has not answered yet (connection refused). If the cluster was broken, reset it")]
    [InlineData("wrong-password", "It answers, but rejects the password. The password and TLS are set by")]
    [InlineData("tunnel-broken", "The port-forward to ")]
    public void Database_ThatDoesNotServe_GetsTheRemedyForItsCause(string situation, string remedy)
    {
        var world = Situation.Play(situation).World;

        var check = SetupRules.Database(world.Cluster("a"), world);

        Assert.Equal(CheckStatus.Fail, check.Status);
        Assert.StartsWith(remedy, check.Remedy, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ok", CheckStatus.Pass)]
    [InlineData("state=Error", CheckStatus.Fail)]
    internal void Rec_PassesOnlyWhileItIsUp(string situation, CheckStatus expected) =>
        Assert.Equal(expected, SetupRules.Rec(Situation.Play(situation).World.Cluster("a")).Status);

    [Theory]
    [InlineData("ok", CheckStatus.Pass)]
    [InlineData("b.same-server=a", CheckStatus.Fail)]
    internal void Distinct_FailsForASharedDatabase(string situation, CheckStatus expected) =>
        Assert.Equal(expected, SetupRules.Distinct(Situation.Play(situation).World).Status);

    [Fact]
    public void Namespace_WarnsOnlyIfTheContextHasAnother()
    {
        var settings = new ClusterSettings("Clusters:0") { Name = "a" };

        Assert.Null(SetupRules.Namespace(settings));
        Assert.Equal(CheckStatus.Warn, SetupRules.Namespace(settings with { ContextNamespace = "other" })!.Status);
    }

    [Theory]
    [InlineData(null, "To change it, set --namespace or Clusters:0:Namespace.")]
    [InlineData("redis", "Add -n redis to your own kubectl commands.")]
    public void Namespace_AdvisesTheSetting_OnlyIfItIsNotSet(string? setting, string remedy)
    {
        var settings = new ClusterSettings("Clusters:0") { Name = "a", Namespace = setting, ContextNamespace = "other" };

        Assert.Equal(remedy, SetupRules.Namespace(settings)!.Remedy);
    }
}
