using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Replicas;

/// <summary>Clients send requests to random replicas while both clusters fail, and keep their own records.</summary>
public sealed class SharedReportTests
{
    private static readonly string[] Sites = ["demo-clustera", "demo-clusterb"];

    public static TheoryData<int> RoomSeeds => [.. Enumerable.Range(1, Seeds.Count(few: 1, many: 3, "ROOM_SEEDS"))];

    [Theory]
    [MemberData(nameof(RoomSeeds))]
    public async Task Report_OfReplicasOfWhichOneRestarts_EqualsTheClientsRecords(int seed)
    {
        var random = new Random(seed);
        await using var lab = await DemoProgram.StartAsync("0.05", "--Report:Keep=none");
        List<DemoProgram> replicas = [];
        List<(string Site, int Status)> sent = [];
        using var client = new HttpClient();
        client.DefaultRequestHeaders.Add("Cookie", $"cart={seed:x32}");
        try
        {
            while (replicas.Count <= seed % 3)
            {
                replicas.Add(await StartAsync());
                await replicas[^1].ReadyToReportAsync();
            }

            var broken = await replicas[0].EndedAsync(await replicas[0].BeginAsync("""{"kind":"break","cluster":"demo-clustera"}"""));
            var path = $"/api/v1/reports/{broken["report"]}?format=json";
            await SendAsync(path);

            var stopped = replicas[random.Next(replicas.Count)];
            replicas.Remove(stopped);
            await stopped.InterruptAsync();
            await stopped.DisposeAsync();
            replicas.Add(await StartAsync());
            await SendAsync(path);

            // A replica reports only the applications that it saw before their outage, and the new one started during the first outage.
            await Task.WhenAll(replicas.Select(replica => Until.SeenAsync(
                "the shop among the applications of demo-clusterb", () => replica.PageAsync("/api/v1/applications"),
                page => page.Body.Contains("demo-clusterb", StringComparison.Ordinal))));
            await replicas[0].DoAsync("""{"kind":"break","cluster":"demo-clusterb","confirm":"demo-clusterb"}""");
            await SendAsync(path);
            await replicas[^1].DoAsync(Requests.Reset);

            var bodies = await ReadAsync(path, "ended");
            // The applications' figures are updated after the run, and each update takes a moment to reach the other replicas.
            Assert.All(bodies, body => Assert.Equal(WithoutApplications(bodies[0]), WithoutApplications(body)));
            await Until.SeenAsync(
                "the same applications on every replica, with their command rates",
                async () => (await ReadAsync(path, "ended")).Select(body => JsonNode.Parse(body)!["applications"]!.AsArray()).ToArray(),
                lists => lists.All(list => JsonNode.DeepEquals(lists[0], list))
                    && lists[0].Any(application => $"{application!["site"]}" == "demo-clusterb")
                    && lists[0].All(application => application!["commandsPerSecond"] is not null));
            var report = JsonNode.Parse(bodies[0])!;
            foreach (var site in report["sites"]!.AsArray())
            {
                var own = sent.Where(request => request.Site == $"{site!["site"]}").ToLookup(request => request.Status);
                var counted = site!["requests"]!;
                Assert.Equal(
                    $"{own[200].Count()} {own[500].Count()} {own[504].Count()}",
                    $"{counted["ok"]} {counted["refused500"]} {counted["silent504"]}");
                Assert.True((double)site["headline"]!["databaseDowntimeSeconds"]! > 0);
            }
            Assert.Equal(sent.Count(request => request.Status == 200), (int)report["writes"]!["acknowledged"]!);
            Assert.Equal($"{replicas.Count + 1} 0", $"{report["replicas"]!["total"]} {report["replicas"]!["incomplete"]}");
        }
        finally
        {
            await Task.WhenAll(replicas.Select(replica => replica.DisposeAsync().AsTask()));
        }

        async Task<DemoProgram> StartAsync()
        {
            var replica = DemoProgram.Host("1", [.. lab.AsClusters(), "--Report:Keep=configmap"]);
            await replica.BannerAsync();
            return replica;
        }

        async Task SendAsync(string path)
        {
            await ReadAsync(path, "running");
            for (var count = 0; count < 30; count++)
            {
                var (replica, site) = (replicas[random.Next(replicas.Count)], Sites[random.Next(Sites.Length)]);
                using var response =
                    await client.GetAsync(new Uri(replica.Address, $"/sites/{site}"), TestContext.Current.CancellationToken);
                sent.Add((site, (int)response.StatusCode));
            }
        }

        Task<string[]> ReadAsync(string path, string status) => Task.WhenAll(replicas.Select(replica => Until.SeenAsync(
            $"a report that is {status}", async () => (await replica.PageAsync(path)).Body,
            body => $"{JsonNode.Parse(body)!["status"]}" == status)));
    }

    [Fact]
    [FullTier("It waits until a killed replica counts as dead.")]
    public async Task Report_OfReplicasOfWhichOneIsKilled_EndsAndSaysThatAPartIsMissing()
    {
        await using var lab = await DemoProgram.StartAsync("0.05", "--Report:Keep=none");
        string[] settings = [.. lab.AsClusters(), "--Report:Keep=configmap"];
        await using var survivor = await DemoProgram.StartAsync("1", settings);
        await using var killed = await DemoProgram.Launch("1", settings).WhenHealthyAsync();
        await Task.WhenAll(survivor.ReadyToReportAsync(), killed.ReadyToReportAsync());

        await survivor.DoAsync("""{"kind":"break","cluster":"demo-clustera"}""");
        killed.Process.Kill();
        await survivor.DoAsync(Requests.Reset);

        var report = await Until.SeenAsync(
            "the run's end", async () => JsonNode.Parse((await survivor.PageAsync("/api/v1/report?format=json")).Body)!,
            run => $"{run["status"]}" == "ended");
        Assert.Equal("2 1", $"{report["replicas"]!["total"]} {report["replicas"]!["incomplete"]}");
    }

    private static string WithoutApplications(string body)
    {
        var report = JsonNode.Parse(body)!.AsObject();
        report.Remove("applications");
        return report.ToJsonString();
    }
}
