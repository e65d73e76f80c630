using System.Net.Http.Json;
using System.Text.Json.Nodes;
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
        using var http = new HttpClient { BaseAddress = lab.Server.Address };
        http.DefaultRequestHeaders.Authorization = new("Bearer", Lab.Passcode);
        List<double> megabytes = [];
        while (megabytes.Count < Outages)
        {
            await RunAsync(lab, http, new { kind = "break", clusters = (string[])[Lab.Cluster(0)] }, ct);
            await RunAsync(lab, http, new { kind = "repair", cluster = Lab.Cluster(0) }, ct);
            await lab.Server.WaitForPageAsync(Lab.Page(0), ct);
            megabytes.Add(lab.Server.ResidentMegabytes);
        }
        return
        [
            Figure.WithoutLimit($"memory over {Outages} outages, peak", megabytes.Max(), "MB"),
            MemoryUse.Level($"memory over {Outages} outages, growth", megabytes, "MB"),
        ];
    }

    /// <summary>Starts an operation, and throws unless it succeeds.</summary>
    private static async Task RunAsync(Lab lab, HttpClient http, object request, CancellationToken ct)
    {
        using var response = await http.PostAsJsonAsync("/api/v1/operations", request, ct);
        var operation = await response.Content.ReadFromJsonAsync<JsonNode>(ct);
        if (response.IsSuccessStatusCode)
        {
            await lab.Server.WaitUntilAsync($"the end of {request}", async () =>
            {
                await Runs.WaitAsync(0.1, ct);
                operation = await http.GetFromJsonAsync<JsonNode>(response.Headers.Location, ct);
                return operation!["finishedAt"] is not null;
            }, ct);
        }
        if (!"succeeded".Equals($"{operation!["status"]}", StringComparison.OrdinalIgnoreCase))
        {
            throw new InvalidOperationException($"{request} did not succeed: {operation}");
        }
    }
}
