using System.Net;
using System.Text.RegularExpressions;
using DemoApp.Bench.Load;
using DemoApp.Bench.Running;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace DemoApp.Bench.Measurements;

/// <summary>Fills a lab that has the settings and the heap limit of a team's pod, and reads the peaks of its memory and its disk.</summary>
internal static partial class TeamFootprint
{
    private const int PodMegabytes = 1024, VolumeMegabytes = 1024;

    private static readonly int Overwrites = Runs.Size(400, quick: 5);
    private static readonly string Value = new('x', 1_000_000);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var lab = new Lab(pace: 0.2);
        var component = await File.ReadAllTextAsync($"{Repository.Root}/k8s/components/team/kustomization.yaml", ct);
        foreach (Match variable in Variable().Matches(component))
        {
            lab.Server.Variables[variable.Groups["name"].Value] = variable.Groups["value"].Value;
        }
        // In a container, .NET limits its heap to three quarters of the memory.
        lab.Server.Variables["DOTNET_GCHeapHardLimit"] = $"{PodMegabytes * 3L / 4 << 20:x}";
        await lab.StartAsync(ct);

        var (filling, disk) = (FillAndResetAsync(lab, ct), 0.0);
        while (!filling.IsCompleted)
        {
            disk = Math.Max(disk, MeasureFolder(lab.Server.Folder));
            await Runs.WaitAsync(0.05, ct);
        }
        await filling;
        return
        [
            Figure.AtMost("memory of a team's full lab, peak", lab.Server.PeakMegabytes, PodMegabytes, "MB"),
            Figure.AtMost("disk of a team's full lab, peak", disk, VolumeMegabytes, "MB"),
        ];
    }

    /// <summary>Behind a cut link, each cluster fills its own limit and keeps logs for the other. Afterwards both hold all of it.</summary>
    private static async Task FillAndResetAsync(Lab lab, CancellationToken ct)
    {
        await CutLinkAsync(lab, from: 0, to: 1, ct);
        await CutLinkAsync(lab, from: 1, to: 0, ct);
        await Task.WhenAll(FillApiServerAsync(lab, 0, ct), FillApiServerAsync(lab, 1, ct));
        await Task.WhenAll(FillTestdbAsync(lab, 0, ct), FillTestdbAsync(lab, 1, ct));
        await lab.KubectlAsync(0, ["delete", "networkchaos", "link-cut"], ct);
        await lab.KubectlAsync(1, ["delete", "networkchaos", "link-cut"], ct);
        await using (var client = await RespClient.ConnectAsync(lab.TestdbPort(0), ct))
        {
            await lab.Server.WaitUntilAsync("the replication", async () => await client.AskAsync(ct, "EXISTS", "large:1:0") is "1", ct);
        }

        await lab.RunOperationAsync(new { kind = "reset", confirm = Lab.Cluster(0) }, ct);
        await lab.Server.WaitForPageAsync(Lab.Page(0), ct);
        await lab.Server.WaitForPageAsync(Lab.Page(1), ct);
    }

    private static async Task CutLinkAsync(Lab lab, int from, int to, CancellationToken ct)
    {
        var example = await File.ReadAllTextAsync($"{Repository.Root}/k8s/chaos/link-cut.yaml", ct);
        var file = Path.Combine(lab.Server.Folder, "link-cut.yaml");
        await File.WriteAllTextAsync(file, example.Replace(Lab.Cluster(1), Lab.Cluster(to), StringComparison.Ordinal), ct);
        await lab.KubectlAsync(from, ["apply", "-f", file], ct);
    }

    private static async Task FillApiServerAsync(Lab lab, int cluster, CancellationToken ct)
    {
        using var api = lab.Api(cluster);
        try
        {
            for (var n = 0; ; n++)
            {
                var data = new Dictionary<string, string> { ["text"] = Value };
                var map = new V1ConfigMap { Metadata = new() { Name = $"large-{n}" }, Data = data };
                await api.CoreV1.CreateNamespacedConfigMapAsync(map, "redis", cancellationToken: ct);
            }
        }
        catch (HttpOperationException e) when (e.Response.StatusCode == HttpStatusCode.Forbidden)
        {
            // The API server is full.
        }
    }

    /// <summary>Half of the memory goes to large values that keep changing, and the rest to short keys, which cost the most.</summary>
    private static async Task FillTestdbAsync(Lab lab, int cluster, CancellationToken ct)
    {
        await using var client = await RespClient.ConnectAsync(lab.TestdbPort(cluster), ct);
        for (var n = 0; n < Overwrites; n++)
        {
            await client.AskAsync(ct, "SET", $"large:{cluster}:{n % 8}", Value);
        }
        try
        {
            await client.PipelineAsync(Enumerable.Range(0, int.MaxValue).Select(n => new[] { "SET", $"short:{cluster}:{n}", "1" }), ct);
        }
        catch (RespErrorException e) when (e.Message.StartsWith("OOM", StringComparison.Ordinal))
        {
            // The database is full.
        }
    }

    private static double MeasureFolder(string path)
    {
        var files = new DirectoryInfo(path).EnumerateFiles("*", SearchOption.AllDirectories);

        // The lab may delete a file after it was listed.
        return files.Sum(file => file.Exists ? file.Length : 0) / (1024.0 * 1024);
    }

    [GeneratedRegex("""\{name: (?<name>\w+), value: "?(?<value>\w+)"?\}""")]
    private static partial Regex Variable();
}
