using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace DemoApp.Bench.Running;

/// <summary>Fills a lab with what a workshop leaves behind, or with a multiple of that.</summary>
internal static partial class UsedLab
{
    private static readonly int Outages = Runs.Size(5, quick: 1);
    private static readonly int Reports = Runs.Size(50, quick: 10);
    private static readonly int Carts = Runs.Size(200, quick: 10);

    /// <summary>Only a team's lab has a progress to ask for.</summary>
    public static Lab Create() => new(pace: 0.02) { Settings = ["--Report:Most=1000", "--Shop:Quota=1000000", "--Workshop:Team=bench"] };

    public static async Task FillAsync(Lab lab, int scale, CancellationToken ct)
    {
        await lab.StartAsync(ct);

        // A reset ends each outage, so that the replay finds no complete one and has to consider every report.
        for (var outage = 0; outage < Outages * scale; outage++)
        {
            await lab.RunOperationAsync(new { kind = "break", cluster = Lab.Cluster(0) }, ct);
            await lab.RunOperationAsync(new { kind = "reset" }, ct);
            await lab.Server.WaitForPageAsync(Lab.Page(0), ct);
        }

        await CopyReportsAsync(lab, Reports * scale, ct);
        for (var cart = 0; cart < Carts * scale; cart++)
        {
            using var attendee = new HttpClient { BaseAddress = lab.Server.Address };
            await OrderAsync(attendee, ct);
        }
    }

    /// <summary>Places an order, and then adds a lamp to the cart.</summary>
    public static async Task OrderAsync(HttpClient attendee, CancellationToken ct)
    {
        await AddAsync("mug");
        var page = await attendee.GetStringAsync(Lab.Page(0), ct);
        using var form = new FormUrlEncodedContent([new("action", "order"), new("cart", CartVersion().Match(page).Groups[1].Value)]);
        (await attendee.PostAsync($"{Lab.Page(0)}/cart", form, ct)).EnsureSuccessStatusCode();
        await AddAsync("lamp");

        async Task AddAsync(string product) =>
            (await attendee.PostAsJsonAsync($"/api/v1{Lab.Page(0)}/cart", new { product, quantity = 1 }, ct)).EnsureSuccessStatusCode();
    }

    private static async Task CopyReportsAsync(Lab lab, int total, CancellationToken ct)
    {
        var folder = Path.Combine(Path.GetDirectoryName(lab.Kubeconfig)!, "reports");
        await lab.Server.WaitUntilAsync("a saved report", () => Task.FromResult(Directory.Exists(folder)), ct);
        var files = Directory.GetFiles(folder, "report-*.json");
        var report = JsonNode.Parse(await File.ReadAllTextAsync(files.Min()!, ct))!;
        for (var copy = files.Length; copy < total; copy++)
        {
            var id = $"{DateTime.UnixEpoch.AddMinutes(copy):yyyyMMdd-HHmmss}-{Lab.Cluster(0)}";
            report["id"] = id;
            await File.WriteAllTextAsync(Path.Combine(folder, $"report-{id}.json"), report.ToJsonString(), ct);
        }
    }

    [GeneratedRegex("name=\"cart\" value=\"([^\"]+)\"")]
    private static partial Regex CartVersion();
}
