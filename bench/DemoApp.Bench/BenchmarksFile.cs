using System.Runtime.InteropServices;
using DemoApp.Bench.Running;

namespace DemoApp.Bench;

/// <summary>Writes results into BENCHMARKS.md. Only the table's rows and the line about the machine are generated.</summary>
internal static class BenchmarksFile
{
    private const string MachinePrefix = "Last run: ";

    /// <summary>Replaces the rows of a measurement. If it failed, <paramref name="figures"/> is null and its rows say so.</summary>
    public static void Update(string name, Figure[]? figures)
    {
        var path = Path.Combine(Repository.Root, "BENCHMARKS.md");
        var command = $"`./bench.sh {name}`";
        List<string> lines = [.. File.ReadLines(path)];
        var first = lines.FindIndex(IsOwnRow);
        if (first < 0)
        {
            throw new InvalidOperationException($"The table in BENCHMARKS.md has no row with {command}.");
        }
        figures ??=
        [
            .. lines.Where(IsOwnRow).Select(row => row.Split('|', StringSplitOptions.TrimEntries))
                .Select(cells => new Figure(cells[1], "the measurement failed", cells[3], IsMet: false)),
        ];
        lines.RemoveAll(IsOwnRow);
        lines.InsertRange(first, figures.Select(f => $"| {f.Name} | {f.Value}{(f.IsMet ? "" : " **not met**")} | {f.Limit} | {command} |"));
        File.WriteAllLines(path, lines.Select(line => line.StartsWith(MachinePrefix, StringComparison.Ordinal) ? Machine() : line));

        bool IsOwnRow(string line) => line.EndsWith($"| {command} |", StringComparison.Ordinal);
    }

    private static string Machine()
    {
        var model = File.ReadLines("/proc/cpuinfo").FirstOrDefault(line => line.StartsWith("model name", StringComparison.Ordinal));
        var processor = model?.Split(':', 2)[1].Trim() ?? $"{RuntimeInformation.OSArchitecture}";
        var gigabytes = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / (double)(1 << 30);
        return $"{MachinePrefix}{TimeProvider.System.GetUtcNow():yyyy-MM-dd}, on {Environment.ProcessorCount} cores ({processor}) with "
            + $"{gigabytes:0} GB of memory, {RuntimeInformation.OSDescription}, {RuntimeInformation.FrameworkDescription}.";
    }
}
