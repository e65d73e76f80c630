using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Measures a lab that nobody uses. It runs alone, because other programs would make each of its wake-ups dearer.</summary>
internal static class IdleCpu
{
    private static readonly int WarmUpSeconds = Runs.Size(180, quick: 1), CpuSeconds = Runs.Size(120, quick: 5);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var lab = new Lab();
        await lab.StartAsync(ct);
        await Runs.WaitAsync(WarmUpSeconds, ct);
        var before = lab.Server.ProcessorTime;
        await Runs.WaitAsync(CpuSeconds, ct);
        var percent = 100 * (lab.Server.ProcessorTime - before).TotalSeconds / CpuSeconds;
        return [Figure.AtMost("CPU of an idle lab", percent, 2, "% of a core")];
    }
}
