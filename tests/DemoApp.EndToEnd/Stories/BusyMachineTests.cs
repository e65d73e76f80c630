using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Time in which DemoApp does not run is not held against a database.</summary>
[FullTier("It needs a machine that stalls only when the test says so.")]
public sealed class BusyMachineTests
{
    [Fact]
    public async Task HealthyLab_FromItsFirstPage_AndThroughStalls_ServesEveryPage_AndReportsNoOutage()
    {
        await using var program = DemoProgram.Launch();
        await program.BannerAsync();
        using var stop = new CancellationTokenSource();
        Task<HashSet<int>>[] readers = [ReadAsync("/"), ReadAsync("/"), ReadAsync("/sites/demo-clusterb")];
        await program.ReadyToReportAsync();

        // The last stall outlasts the timeouts of the Redis client too.
        var id = program.Process.Id;
        (await Tool.RunAsync("sh", ["-c", $"for s in 1.5 1.5 4; do kill -STOP {id}; sleep $s; kill -CONT {id}; sleep 1; done"]))
            .Succeeded();
        await stop.CancelAsync();

        Assert.All(await Task.WhenAll(readers), statuses => Assert.Equal([200], statuses));
        Assert.Contains("All clusters are healthy", (await program.PageAsync("/api/v1/report")).Body, StringComparison.Ordinal);

        async Task<HashSet<int>> ReadAsync(string path)
        {
            HashSet<int> statuses = [];
            while (!stop.IsCancellationRequested)
            {
                statuses.Add(await program.StatusAsync(path));
            }
            return statuses;
        }
    }
}
