using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>
/// After up to five accidents, some of them during the reset, one reset gives a lab like a new one that still has its data. ACCIDENT_SEEDS
/// says how many seeds run, and FIRST_SEED where they begin.
/// </summary>
[Collection(typeof(MostlyWaiting))]
public sealed class StartOverPropertyTests(ITestOutputHelper output)
{
    private const int MaxAccidents = 5;

    [Fact]
    public async Task Reset_AfterRandomAccidents_GivesALabLikeANewOne()
    {
        PathTools.Require("kubectl", "redis-cli");
        await using var lab = await DemoProgram.StartAsync("0.02");
        var first = await lab.ListObjectsAsync();
        await ReplicateAsync(lab, 0, "customer:1", "Ada");
        var firstSeed = int.Parse(Environment.GetEnvironmentVariable("FIRST_SEED") ?? "1", null);
        foreach (var seed in Enumerable.Range(firstSeed, Seeds.Count(few: 4, many: 60, "ACCIDENT_SEEDS")))
        {
            output.WriteLine($"Seed {seed}");
            await PlayAsync(lab, new Random(seed));

            var now = await lab.ListObjectsAsync();
            string[] differences = [$"Seed {seed}:", .. first.Except(now), "became", .. now.Except(first)];
            Assert.True(first.SequenceEqual(now), string.Join('\n', differences));
            await lab.HealthyAsync();
            await ReplicateAsync(lab, 0, "from:a", $"{seed}");
            await ReplicateAsync(lab, 1, "from:b", $"{seed}");
            Assert.Equal("Ada\n", (await lab.RedisAsync(0, "get", "customer:1")).Output);
            Assert.Equal("Ada\n", (await lab.RedisAsync(1, "get", "customer:1")).Output);
        }
    }

    private static async Task ReplicateAsync(DemoProgram lab, int from, string key, string value)
    {
        Assert.Equal("OK\n", (await lab.RedisAsync(from, "set", key, value)).Output);
        await Until.SeenAsync($"{key} to replicate", () => lab.RedisAsync(1 - from, "get", key), reply => reply.Output == $"{value}\n");
    }

    private async Task PlayAsync(DemoProgram lab, Random random)
    {
        var count = random.Next(1, MaxAccidents + 1);
        var before = random.Next(2) == 0 ? count : random.Next(1, count + 1);
        if (random.Next(5) == 0)
        {
            var incident = random.Next(1, 9);
            output.WriteLine($"  drill {incident}");
            await PlayedDrill.BeginAsync(lab, incident);
            (before, count) = (before - 1, count - 1);
        }

        await CauseAsync(lab, random, before);
        var id = await lab.BeginAsync(Requests.Reset);
        output.WriteLine("  Start over");
        await CauseAsync(lab, random, count - before);
        if (!await EndAsync(lab, id) && count > before)
        {
            await EndAsync(lab, await lab.BeginAsync(Requests.Reset));
        }
    }

    /// <summary>An accident may fail, because an earlier one has deleted its object.</summary>
    private async Task CauseAsync(DemoProgram lab, Random random, int count)
    {
        for (var accident = 0; accident < count; accident++)
        {
            var (cluster, script) = (StartOverCalls.Clusters[random.Next(2)], Accidents.Draw(random));
            var answer = await lab.RunInAsync(cluster, script);
            output.WriteLine($"  {cluster}: {script} {answer.Error}".TrimEnd());
        }
    }

    /// <summary>Waits for a reset, which has to succeed.</summary>
    /// <returns>Whether it was seen to go on. Otherwise the last accident may have come after its last look at the lab.</returns>
    private async Task<bool> EndAsync(DemoProgram lab, string id)
    {
        HashSet<string> progress = [];
        var ended = await lab.OperationAsync(id, "to end", view =>
        {
            if (view["steps"]!.AsArray()[^1] is JsonObject last && last.Status() == "running")
            {
                progress.Add($"{view["steps"]}");
            }
            return view.Status() != "running";
        });
        output.WriteLine($"  {ended["result"]}");
        Assert.True(ended.Status() == "succeeded", $"{ended}");
        return progress.Count > 1;
    }
}
