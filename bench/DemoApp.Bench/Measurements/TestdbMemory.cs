using System.Diagnostics;
using DemoApp.Bench.Load;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Reads the resident memory of a lab whose testdb holds many keys, and of one that serves as a cache.</summary>
internal static class TestdbMemory
{
    private const int PageBytes = 2000, PagesPerSecond = 10_000, AlivePages = 25_000, PagesPerBatch = 100;

    private static readonly int Keys = Runs.Size(1_000_000, quick: 10_000), CacheSeconds = Runs.Size(100, quick: 8);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct) => [await MeasureKeysAsync(ct), .. await MeasureCacheAsync(ct)];

    private static async Task<Figure> MeasureKeysAsync(CancellationToken ct)
    {
        await using var lab = new Lab();
        await lab.StartAsync(ct);
        await using var here = await RespClient.ConnectAsync(lab.TestdbPort(0), ct);
        await using var there = await RespClient.ConnectAsync(lab.TestdbPort(1), ct);
        var before = lab.Server.ResidentMegabytes;
        await here.PipelineAsync(Enumerable.Range(0, Keys).Select(n => new[] { "SET", $"key:{n:D7}", $"value-{n}" }), ct);
        await lab.Server.WaitUntilAsync("the last key", async () => await there.AskAsync(ct, "EXISTS", $"key:{Keys - 1:D7}") is "1", ct);
        await Runs.WaitAsync(Runs.Size(5, quick: 0), ct);
        var after = lab.Server.ResidentMegabytes;
        return Figure.WithoutLimit(
            $"memory for {Keys:N0} short keys, both clusters", after - before, "MB", $"{before:0} MB before, {after:0} MB after");
    }

    /// <summary>A refused write or a disconnect throws, which fails the measurement.</summary>
    private static async Task<Figure[]> MeasureCacheAsync(CancellationToken ct)
    {
        await using var lab = new Lab();
        await lab.StartAsync(ct);
        await using var client = await RespClient.ConnectAsync(lab.TestdbPort(0), ct);
        var (page, sentAt) = (new string('x', PageBytes), new List<long>());
        var (megabytes, watch) = (new List<double>(), Stopwatch.StartNew());
        for (var sent = 0; sent < CacheSeconds * PagesPerSecond; sent += PagesPerBatch)
        {
            await Runs.WaitAsync(Math.Max(0, ((double)sent / PagesPerSecond) - watch.Elapsed.TotalSeconds), ct);
            // A page lives as long as the last pages took to send, so that as many are alive on a machine that cannot keep the rate.
            sentAt.Add(watch.ElapsedMilliseconds);
            var lifetime = sent < AlivePages ? 1000 * AlivePages / PagesPerSecond : sentAt[^1] - sentAt[^(AlivePages / PagesPerBatch)];
            await client.PipelineAsync(
                Enumerable.Range(sent, PagesPerBatch).Select(n => new[] { "SET", $"page:{n}", page, "PX", $"{lifetime}" }), ct);
            if (sent % PagesPerSecond == 0)
            {
                megabytes.Add(lab.Server.ResidentMegabytes);
            }
        }

        var name = $"memory during {CacheSeconds * PagesPerSecond * (double)PageBytes / 1e9:0.#} GB of expiring writes";
        return
        [
            Figure.WithoutLimit($"{name}, peak", megabytes.Max(), "MB", $"{watch.Elapsed.TotalSeconds:0} s, no disconnect"),
            MemoryUse.Level($"{name}, growth", megabytes, "MB"),
        ];
    }
}
