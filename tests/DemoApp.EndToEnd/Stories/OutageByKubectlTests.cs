using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Microsoft.Extensions.Caching.Distributed;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>The workshop's outage, as each of its observers sees it.</summary>
[Collection(Labs.Clients)]
public sealed partial class OutageByKubectlTests(RecordedOutage outage) : IClassFixture<RecordedOutage>, IAsyncLifetime
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => await outage.RecordOnceAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public void Page_OfTheBrokenCluster_Shows500Then504_WhileTheOtherServes()
    {
        Assert.Equal([200, 500, 504, 200], outage.Watched.OwnPage);
        Assert.Equal([200], outage.Watched.OtherPage);
    }

    [Fact]
    public void Ping_ByRedisCli_IsRefusedThenHangs() => Assert.Equal(["answered", "refused", "hung", "answered"], outage.Watched.Pings);

    [Fact]
    public void Rec_WatchedByKubectl_GoesThroughItsStatesInOrder() => Assert.Matches(
        "(?s) Running .* RecoveryReset .* RecoveringFirstPod .* Initializing .* Running ", string.Join('\n', outage.Watched.Recs));

    [Fact]
    public void Pods_WatchedByKubectl_AllTerminate_AndBecomeReadyOneByOne()
    {
        var steps = outage.Watched.Pods.Select(line => PodLine().Match(line)).Where(match => match.Success)
            .Select(match => (Pod: match.Groups[1].Value, Ready: match.Groups[2].Value, Status: match.Groups[3].Value)).ToArray();
        var terminated = steps.Where(step => step.Status == "Terminating").Select(step => step.Pod).Distinct().Order();
        var restarts = steps.Skip(Array.FindLastIndex(steps, step => step.Status == "Terminating") + 1)
            .Select(step => $"{step.Pod} {step.Ready}").Distinct();

        Assert.Equal(["0", "1", "2"], terminated);
        Assert.Equal("0 0/2, 0 1/2, 0 2/2, 1 0/2, 1 1/2, 1 2/2, 2 0/2, 2 1/2, 2 2/2", string.Join(", ", restarts));
    }

    [Fact]
    public void Endpoints_WatchedByKubectl_BecomeEmpty_AndGetANewAddress()
    {
        var addresses = outage.Watched.Endpoints.Skip(1).Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1]).ToList();

        Assert.Contains("<none>", addresses);
        Assert.NotEqual(addresses[0], addresses[^1]);
        Assert.Matches(@"^10\.244\.\d+\.\d+:11069$", addresses[^1]);
    }

    [Fact]
    public void Rladmin_OnceTheRecRunsAgain_OffersTheRecovery() =>
        Assert.Contains("recovery (ready)", outage.WhileSilent.Rladmin.Succeeded().Output, StringComparison.Ordinal);

    [Fact]
    public void Health_DuringABreak_SaysWhichDependencyFails()
    {
        var health = outage.WhileSilent.Health;

        Assert.Equal("warn", health.Status());
        Assert.Equal(["fail", "pass"], health["checks"]!["testdb:status"]!.AsArray().Select(check => check!.Status()));
        Assert.Equal(["pass", "pass"], health["checks"]!["kubernetes:connected"]!.AsArray().Select(check => check!.Status()));
    }

    [Fact]
    public void Controls_DuringABreak_Answer() => Assert.All(
        outage.WhileSilent.Controls, control => Assert.Equal(200, control.Value), throwIfEmpty: true);

    [Fact]
    public void Feed_CutAndResumed_MissesNothing()
    {
        var snapshot = JsonNode.Parse(outage.FeedBefore.Data)!;
        var sequences = outage.WhileSilent.ResumedFeed.Select(item => JsonNode.Parse(item.Data)!)
            .Where(message => $"{message["kind"]}" != "heartbeat").Select(message => (int)message["sequence"]!).ToList();

        Assert.Equal("snapshot", $"{snapshot["kind"]}");
        Assert.NotEmpty(sequences);
        Assert.Equal(Enumerable.Range((int)snapshot["sequence"]! + 1, sequences.Count), sequences);
    }

    [Fact]
    public async Task Keys_WrittenBeforeTheBreak_AreInTheSnapshotAndComeBack()
    {
        Assert.Contains(outage.WhileSilent.FilesWithValue, file => file.Contains("snapshot", StringComparison.OrdinalIgnoreCase));
        Assert.Equal(outage.Value, (await outage.Lab.RedisAsync(0, "GET", "before-the-break")).Output.Trim());
        Assert.Equal("7", (await outage.Lab.RedisAsync(0, "GET", "counted-before")).Output.Trim());
    }

    [Fact]
    public async Task Cart_InADistributedCache_IsBackAfterTheRecovery_AndTheConsoleSaysWhen()
    {
        Assert.Null(outage.WhileSilent.Cart);

        await Until.SeenAsync("the cart", outage.ReadCartAsync, cart => cart == "1 kettle");
        await Until.SeenAsync(
            "the cart service among the applications that are back",
            async () => JsonNode.Parse(await outage.Lab.Http.GetStringAsync("/api/v1/applications", Ct))!.AsArray(),
            all => all.Any(one => $"{one!["name"]}" == RecordedOutage.CacheClient && (double?)one["backAfterSeconds"] >= 0));

        await outage.Cache.RemoveAsync("ada", Ct);
        Assert.Null(await outage.Cache.GetStringAsync("ada", Ct));
    }

    [GeneratedRegex(@"^demo-clustera-(\d)\s+(\d/2)\s+(\S+)")]
    private static partial Regex PodLine();
}
