using System.Runtime.InteropServices;
using DemoApp.Bench.Running;

namespace DemoApp.Bench;

/// <summary>Writes results into BENCHMARKS.md. Only the table's rows and the line about the machine are generated.</summary>
internal static class BenchmarksFile
{
    private const string MachinePrefix = "Last full run: ";

    private static readonly string Page = Path.Combine(Repository.Root, "BENCHMARKS.md");

    /// <summary>Rewrites each row of a measurement where it stands. If it failed, <paramref name="figures"/> is null.</summary>
    public static void Update(string name, Figure[]? figures)
    {
        var command = $"`./bench.sh {name}`";
        var lines = File.ReadAllLines(Page);
        figures ??=
        [
            .. lines.Where(line => line.EndsWith($"| {command} |", StringComparison.Ordinal))
                .Select(row => row.Split('|', StringSplitOptions.TrimEntries))
                .Select(cells => new Figure(cells[1], "the measurement failed", cells[3], IsMet: false)),
        ];
        foreach (var figure in figures)
        {
            var row = Array.FindIndex(lines, line => line.StartsWith($"| {figure.Name} |", StringComparison.Ordinal));
            if (row < 0)
            {
                throw new InvalidOperationException($"Add a row for '{figure.Name}' to BENCHMARKS.md.");
            }
            lines[row] = $"| {figure.Name} | {figure.Value}{(figure.IsMet ? "" : " **not met**")} | {figure.Limit} | {command} |";
        }
        File.WriteAllLines(Page, lines);
    }

    /// <summary>Only a run of all measurements changes the date, so that no row is older than it.</summary>
    public static void NoteFullRun() => File.WriteAllLines(
        Page, File.ReadAllLines(Page).Select(line => line.StartsWith(MachinePrefix, StringComparison.Ordinal) ? Machine() : line));

    private static string Machine()
    {
        var model = File.ReadLines("/proc/cpuinfo").FirstOrDefault(line => line.StartsWith("model name", StringComparison.Ordinal));
        var processor = model?.Split(':', 2)[1].Trim() ?? $"{RuntimeInformation.OSArchitecture}";
        var gigabytes = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / (double)(1 << 30);
        return $"{MachinePrefix}{TimeProvider.System.GetUtcNow():yyyy-MM-dd}, on {Environment.ProcessorCount} cores ({processor}) with "
            + $"{gigabytes:0} GB of memory, {RuntimeInformation.OSDescription}, {RuntimeInformation.FrameworkDescription}.";
    }
}
