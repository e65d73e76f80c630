using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Breaks and repairs a cluster in a loop, as a day at a booth does, and reads the memory after each outage.</summary>
internal static class BoothMemory
{
    private static readonly int Outages = Runs.Size(200, quick: 8);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var lab = new Lab(pace: 0.02);
        await lab.StartAsync(ct);
        List<double> megabytes = [];
        while (megabytes.Count < Outages)
        {
            await lab.RunOperationAsync(new { kind = "break", clusters = (string[])[Lab.Cluster(0)] }, ct);
            await lab.RunOperationAsync(new { kind = "repair", cluster = Lab.Cluster(0) }, ct);
            await lab.Server.WaitForPageAsync(Lab.Page(0), ct);
            megabytes.Add(lab.Server.ResidentMegabytes);
        }
        return
        [
            Figure.WithoutLimit($"memory over {Outages} outages, peak", megabytes.Max(), "MB"),
            MemoryUse.Level($"memory over {Outages} outages, growth", megabytes, "MB"),
        ];
    }
}
