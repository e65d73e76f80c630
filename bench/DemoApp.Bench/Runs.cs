namespace DemoApp.Bench;

/// <summary>Chooses the size of a run. BENCHMARKS.md describes the full sizes, so change its text with them.</summary>
internal static class Runs
{
    /// <summary>A quick run only shows that a measurement works, and leaves BENCHMARKS.md as it is.</summary>
    public static bool Quick { get; } = Environment.GetEnvironmentVariable("BENCH_QUICK") == "1";

    public static T Size<T>(T full, T quick) => Quick ? quick : full;

    public static Task WaitAsync(double seconds, CancellationToken ct) =>
        Task.Delay(TimeSpan.FromSeconds(seconds), TimeProvider.System, ct);
}
