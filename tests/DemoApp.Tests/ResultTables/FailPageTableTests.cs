using DemoApp.Features.Live;
using Xunit;

namespace DemoApp.Tests.ResultTables;

public sealed class FailPageTableTests
{
    [Fact]
    public void Status_InEachState_IsAsTheTableSays() => Table.Check("fail-page.txt", Describe);

    private static Field[] Describe(string row)
    {
        var world = Situation.Play(row).World;
        var status = FailPages.Describe(world.Diagnose("a"), world.AllOperations, world.IsCauseHidden);
        return
        [
            Field.List("pods", status.Pods.Select(pod => $"{pod.Name} {pod.State}")),
            new("ready", status.Ready),
            new("quorum", status.Quorum),
            new("cause", status.Cause),
        ];
    }
}
