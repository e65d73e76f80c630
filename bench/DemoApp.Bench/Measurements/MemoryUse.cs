using DemoApp.Bench.Load;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Samples two labs side by side, because both need minutes and little CPU: one is idle, the other in a long outage.</summary>
internal static class MemoryUse
{
    private const int BrokenClusters = 3, Clusters = BrokenClusters + 1, MaxGrowthPercent = 10;
    private static readonly int Seconds = Runs.Size(240, quick: 20), PerSecond = Runs.Size(200, quick: 40);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var idle = new Lab();
        await using var broken = new Lab(Clusters, pace: 0.1);
        await Task.WhenAll(idle.StartAsync(ct), broken.StartAsync(ct));
        await broken.BreakAsync(0, ct);
        await broken.KubectlAsync(1, ["apply", "-f", $"{Repository.Root}/k8s/chaos/testdb-silent.yaml"], ct);
        // The new pods find no node, so the service refuses connections.
        await broken.KubectlAsync(2, ["cordon", "lab-node"], ct);
        await broken.KillPodsAsync(2, 3, ct);

        using var load = new SteadyLoad(broken.Server.Address);
        var sampling = SampleAsync(idle.Server, broken.Server, ct);
        var responses = await load.RunAsync(PerSecond, n => SteadyLoad.Get(Lab.Page(n % Clusters)), sampling);
        // A program that hangs, or whose outage has ended, would be level too.
        var unanswered = responses.Count(response => double.IsInfinity(response.Seconds));
        var serving = responses.Index().Skip(responses.Length / 2).Where(r => r.Item.IsSuccess).Select(r => r.Index % Clusters).ToHashSet();
        if (unanswered > 0 || !serving.SetEquals([BrokenClusters]))
        {
            throw new InvalidOperationException($"{unanswered} requests got no answer; clusters with pages: {string.Join(", ", serving)}.");
        }

        var samples = await sampling;
        return
        [
            Figure.WithoutLimit("memory of an idle lab", samples.Max(sample => sample.IdleMegabytes), "MB"),
            Level("open files during a long outage, growth", samples.Select(sample => sample.Files), ""),
            Level("memory during a long outage, growth", samples.Select(sample => sample.Megabytes), "MB"),
        ];
    }

    private static async Task<List<Sample>> SampleAsync(ServerProcess idle, ServerProcess broken, CancellationToken ct)
    {
        List<Sample> samples = [];
        while (samples.Count < Seconds)
        {
            await Runs.WaitAsync(1, ct);
            samples.Add(new(idle.ResidentMegabytes, broken.ResidentMegabytes, broken.OpenFiles));
        }
        return samples;
    }

    /// <summary>
    /// Compares the last quarter of the run with the second. In the first, the JIT compiler and the heap still grow to fit the load.
    /// Medians smooth out the rise and fall between garbage collections.
    /// </summary>
    public static Figure Level(string name, IEnumerable<double> samples, string unit)
    {
        double[] all = [.. samples];
        double[] quarters = [.. all.Chunk(all.Length / 4).Select(quarter => quarter.Median())];
        var growth = ((quarters[3] / quarters[1]) - 1) * 100;
        var medians = $"{string.Join(", ", quarters.Select(median => $"{median:0}"))} {unit}".TrimEnd();
        return new(name, $"{growth:+0.0;-0.0;0} % ({medians})", $"≤ +{MaxGrowthPercent} %", growth <= MaxGrowthPercent);
    }

    private readonly record struct Sample(double IdleMegabytes, double Megabytes, double Files);
}
