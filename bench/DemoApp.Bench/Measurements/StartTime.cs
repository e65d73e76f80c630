using System.Diagnostics;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Packs and installs the tool as the README does, and times it from the start of the process to the first page.</summary>
internal static class StartTime
{
    private static readonly int Starts = Runs.Size(5, quick: 1);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        var folder = Directory.CreateTempSubdirectory("demoapp-bench-").FullName;
        try
        {
            var (package, tools) = (Path.Combine(folder, "package"), Path.Combine(folder, "tools"));
            await Command.RunAsync(["dotnet", "pack", "src/DemoApp", "--output", package, "--disable-build-servers"], ct, Repository.Root);
            await Command.RunAsync(["dotnet", "tool", "install", "DemoApp", "--tool-path", tools, "--source", package], ct, folder);
            List<double> seconds = [];
            for (var n = 0; n < Starts; n++)
            {
                await using var lab = new Lab(program: Path.Combine(tools, "demoapp"));
                var watch = Stopwatch.StartNew();
                lab.Launch();
                await lab.Server.WaitForPageAsync("/", ct);
                seconds.Add(watch.Elapsed.TotalSeconds);
            }
            Console.WriteLine($"  starts: {string.Join(", ", seconds.Select(time => $"{time:0.00} s"))}");
            var spread = $"{seconds.Min():0.0} to {seconds.Max():0.0} s";
            return
            [
                Figure.WithoutLimit("time from the tool's start to the first page", seconds.Median(), "s", spread),
                await BusyStart.MeasureAsync(Path.Combine(tools, "demoapp"), ct),
            ];
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
