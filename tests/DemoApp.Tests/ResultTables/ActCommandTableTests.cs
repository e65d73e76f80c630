using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Guidance;
using Xunit;

namespace DemoApp.Tests.ResultTables;

/// <summary>The head of the table explains its rows.</summary>
public sealed class ActCommandTableTests
{
    [Fact]
    public void Command_InEachState_IsAsTheTableSays() => Table.Check("act-commands.txt", Describe);

    [Theory]
    [InlineData("kubectl --context 'prod; eu' -n redis")]
    [InlineData("kubectl --context arn:aws:eks:eu-west-1:1:cluster/prod -n redis")]
    [InlineData("kubectl -n redis")]
    public void Command_OfAnyContext_DoesNotNameIt(string kubectl)
    {
        var world = Situation.Play("ok").World;
        world = world with { Clusters = [.. world.Clusters.Select(cluster => cluster with { Kubectl = kubectl })] };
        var request = new BreakRequest(["a"]);
        world = world with { AllOperations = [request.Draft(world).Begin("break", request.Kind, "anna", undoes: null, world.Now)] };

        var lines = ActCommand.Find(OutageStatus.Find(world), world);

        Assert.Equal(new TerminalLine(@"$ kubectl patch rec a --type merge \"), lines?[0]);
    }

    private static Field[] Describe(string row)
    {
        var parts = row.Split(" | ");
        var world = Situation.Play(parts[0]).World;
        if (parts is [_, var change])
        {
            var latest = world.AllOperations[0];
            latest = latest with { Steps = [.. latest.Steps.Select(step => Change(step, change))] };
            world = world with { AllOperations = world.AllOperations.SetItem(0, latest) };
        }

        var outage = OutageStatus.Find(world);
        var lines = ActCommand.Find(outage, world)?.Select(DescribeLine) ?? ["none"];
        return [new("phase", $"{outage.Phase}"), Field.Lines("strip", lines)];
    }

    private static OperationStepView Change(OperationStepView step, string change) => change.Split('=') switch
    {
        ["skipped", var ids] when ids.Split(',').Contains(step.Id) => step with { Status = StepStatus.Skipped },
        ["from", "disk"] => step with { Facts = DatabaseRecovery.ResyncedFrom.Of([]) },
        ["from", var source] => step with { Facts = DatabaseRecovery.ResyncedFrom.Of([source]) },
        _ => step,
    };

    /// <summary>On Windows the break's patch is YAML. The table has the JSON of the other systems.</summary>
    private static string DescribeLine(TerminalLine line) => line.Marked.Length == 0
        ? line.Before
        : $"{line.Before}«{line.Marked}»{line.After}"
            .Replace("spec: {«clusterRecovery: true»}", """{"spec":{«"clusterRecovery":true»}}""", StringComparison.Ordinal);
}
