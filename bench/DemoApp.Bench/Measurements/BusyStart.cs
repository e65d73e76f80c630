using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Starts DemoApp beside busy loops, and lets a room open the shop as soon as the banner appears.</summary>
internal static class BusyStart
{
    private const int Phones = 300, LoopsPerCore = 2;
    private static readonly int Rounds = Runs.Size(2, quick: 1);

    public static async Task<Figure> MeasureAsync(string program, CancellationToken ct)
    {
        await using var loops = new ServerProcess("busy loops");
        loops.Start(["sh", "-c", $"for n in $(seq {LoopsPerCore * Environment.ProcessorCount}); do while :; do :; done & done; wait"]);
        var failed = 0;
        for (var round = 0; round < Rounds; round++)
        {
            await using var lab = new Lab(program: program);
            lab.Launch();
            failed += await CountFailedPagesAsync(lab.Server, ct);

            await using var laptop = new ServerProcess("with contexts");
            string[] contexts = ["--context", Lab.Cluster(0), "--context", Lab.Cluster(1)];
            laptop.Start(["env", $"KUBECONFIG={lab.Kubeconfig}", program, Servers.Urls(laptop), .. contexts]);
            failed += await CountFailedPagesAsync(laptop, ct);
        }
        return Figure.AtMost("failed pages right after the banner, on a busy machine", failed, 0, note: $"of {2 * Rounds * Phones:N0}");
    }

    private static async Task<int> CountFailedPagesAsync(ServerProcess server, CancellationToken ct)
    {
        using var http = new HttpClient(new SocketsHttpHandler { UseCookies = false });
        await server.WaitUntilAsync(
            "the banner", () => Task.FromResult(server.Output.Any(line => line.Contains("Ctrl-C", StringComparison.Ordinal))), ct);
        var statuses = await Task.WhenAll(Enumerable.Range(0, Phones).Select(async _ =>
        {
            using var response = await http.GetAsync(server.Address, ct);
            return (int)response.StatusCode;
        }));
        Console.WriteLine($"  {server.Name}: {string.Join(", ", statuses.CountBy(status => status).Select(n => $"{n.Value} × {n.Key}"))}");
        return statuses.Count(status => status != 200);
    }
}
