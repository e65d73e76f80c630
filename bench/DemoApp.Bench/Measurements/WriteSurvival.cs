using System.Diagnostics;
using DemoApp.Bench.Load;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Writes to both clusters during a series of faults, then compares both databases with the writers' records.</summary>
internal static class WriteSurvival
{
    private static readonly TimeSpan ReplicationTimeout = TimeSpan.FromSeconds(60);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var lab = new Lab(pace: 0.05);
        await lab.StartAsync(ct);
        CounterWriter[] writers = [.. Enumerable.Range(0, 4).Select(n => new CounterWriter($"writer{n}", lab.TestdbPort(n % 2)))];
        var faults = InjectFaultsAsync(lab, ct);
        await Task.WhenAll([faults, .. writers.Select(writer => writer.RunAsync(faults))]);
        if (writers.Any(writer => writer.Acknowledged == 0))
        {
            throw new InvalidOperationException("A writer got no acknowledgement at all.");
        }

        // Replication may still be catching up, so a difference counts only if it stays.
        var watch = Stopwatch.StartNew();
        long errors;
        do
        {
            await Runs.WaitAsync(1, ct);
            var counts = writers.SelectMany(w => Enumerable.Range(0, 2).Select(n => w.CountErrorsAsync(lab.TestdbPort(n), ct)));
            errors = (await Task.WhenAll(counts)).Sum();
        }
        while (errors > 0 && watch.Elapsed < ReplicationTimeout);
        return [Figure.AtMost("acknowledged writes lost or doubled", errors, 0, note: $"of {writers.Sum(w => w.Acknowledged):N0}")];
    }

    private static async Task InjectFaultsAsync(Lab lab, CancellationToken ct)
    {
        Func<Task>[] faults =
        [
            () => lab.KillPodsAsync(0, 1, ct), () => CutLinkAsync(lab, ct), () => BreakAsync(lab, ct), () => CrashAsync(lab, ct),
            () => lab.KillPodsAsync(1, 2, ct), () => CutLinkAsync(lab, ct), () => CrashAsync(lab, ct),
        ];
        foreach (var fault in faults)
        {
            await Runs.WaitAsync(Runs.Size(2, quick: 0.5), ct);
            await fault();
            await RecoverAsync(lab, 0, ct);
            await RecoverAsync(lab, 1, ct);
        }
    }

    private static async Task CutLinkAsync(Lab lab, CancellationToken ct)
    {
        var chaos = $"{Repository.Root}/k8s/chaos/link-cut.yaml";
        await lab.KubectlAsync(0, ["apply", "-f", chaos], ct);
        await Runs.WaitAsync(2, ct);
        await lab.KubectlAsync(0, ["delete", "-f", chaos], ct);
    }

    private static async Task BreakAsync(Lab lab, CancellationToken ct)
    {
        await lab.BreakAsync(0, ct);
        await lab.Server.WaitUntilAsync("testdb to fail", async () => !await RespClient.PingAsync(lab.TestdbPort(0), ct), ct);
    }

    private static async Task CrashAsync(Lab lab, CancellationToken ct)
    {
        await lab.Server.KillAsync();
        lab.Launch();
    }

    /// <summary>Waits until a cluster's testdb answers, and runs the recovery that some faults leave to an administrator.</summary>
    private static Task RecoverAsync(Lab lab, int cluster, CancellationToken ct) => lab.Server.WaitUntilAsync("testdb", async () =>
    {
        if (await RespClient.PingAsync(lab.TestdbPort(cluster), ct))
        {
            return true;
        }
        // The command fails until the pod runs again.
        string[] recover = ["exec", $"{Lab.Cluster(cluster)}-0", "-c", "redis-enterprise-node", "--", "rladmin", "recover", "all"];
        await ((Task)lab.KubectlAsync(cluster, recover, ct)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Runs.WaitAsync(0.2, ct);
        return false;
    }, ct);
}
