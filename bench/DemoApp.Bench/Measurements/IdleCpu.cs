using System.Diagnostics;
using System.Runtime.CompilerServices;
using DemoApp.Bench.Measuring;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>How much of a core the program takes while nobody asks anything of it, at the pace a presenter has.</summary>
internal sealed class IdleCpu : IMeasurement
{
    private const double Megabyte = 1024 * 1024;

    /// <summary>Longer than the program compiles anew what it used most, and than its probers keep their pace after the last request.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(60);

    /// <summary>Whole minutes: bookmarks and memory upkeep come once a minute, and a shorter time would miss them or overweight them.</summary>
    private static readonly TimeSpan Watched = TimeSpan.FromSeconds(120);

    public string Name => "idle";

    public string Title => "Idle";

    public string Method =>
        "The program with a lab of two clusters that nobody uses, at normal pace, from a minute after it is ready. Dynamic PGO is off, as " +
        "with `dotnet run` and in the installed tool. Memory is the resident set, without a forced garbage collection.";

    public async IAsyncEnumerable<Figure> RunAsync([EnumeratorCancellation] CancellationToken ct)
    {
        await using var lab = LabProgram.LaunchBy(["env", "DOTNET_TieredPGO=0", "dotnet", Repository.Program]);
        await lab.SettleAsync(ct);
        await Task.Delay(Settling, TimeProvider.System, ct);
        var (before, from) = (lab.ProcessorTime, Stopwatch.GetTimestamp());
        await Task.Delay(Watched, TimeProvider.System, ct);
        var share = (lab.ProcessorTime - before) / Stopwatch.GetElapsedTime(from);
        yield return new($"CPU use over {Watched.TotalSeconds:0} s", share * 100, "%", 1);
        yield return new("memory", lab.ResidentBytes / Megabyte, "MB", 180);
    }
}
