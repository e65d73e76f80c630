using System.Diagnostics;
using DemoApp.Tester.Processes;
using Xunit;

namespace DemoApp.Tester.Tests;

public sealed class ProcessFamilyTests
{
    [Fact]
    [CiTier]
    public async Task Process_ThatAnotherThreadIsStarting_IsNoOrphan()
    {
        var starting = Task.Run(
            () => ParallelEnumerable.Range(0, 500).Select(_ => RunBriefly()).ToList(), TestContext.Current.CancellationToken);

        HashSet<int> orphans = [];
        while (!starting.IsCompleted)
        {
            orphans.UnionWith(ProcessFamily.FindRunning([], includesOrphans: true));
        }

        Assert.Empty(orphans.Intersect(await starting));
    }

    /// <summary>Linux ties KillOnParentExit to a thread, and the pool ends the threads that start workers.</summary>
    [Fact]
    [CiTier]
    public async Task Process_WhoseStartingThreadEnds_KeepsRunning()
    {
        ChildProcess? started = null;
        var thread = new Thread(() => started = new(StartInfo.ForShell("sleep 0.5"), [], adoptsOrphans: false, TimeProvider.System));
        thread.Start();
        thread.Join();

        await using var process = started!;
        await Until.TrueAsync("the command has exited", () => process.ExitCode is not null);
        Assert.Equal(0, process.ExitCode);
    }

    private static int RunBriefly()
    {
        using var process = new Process { StartInfo = new("true") };
        ProcessFamily.Start(process, adoptsOrphans: false);
        process.WaitForExit();
        return process.Id;
    }
}
