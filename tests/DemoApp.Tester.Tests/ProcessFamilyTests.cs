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

    private static int RunBriefly()
    {
        using var process = new Process { StartInfo = new("true") };
        ProcessFamily.Start(process, adoptsOrphans: false);
        process.WaitForExit();
        return process.Id;
    }
}
