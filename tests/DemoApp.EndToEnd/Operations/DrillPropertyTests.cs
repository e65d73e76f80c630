using System.Globalization;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>
/// Plays each incident twice with random steps before its remedy: once with a harmful step, and once with a detour that the last hint has to
/// undo. DRILL_DETOURS=all plays every detour in every incident instead.
/// </summary>
[Collection(typeof(MostlyWaiting))]
[FullTier("It plays every incident after random detours.")]
public sealed class DrillPropertyTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Outcome_IsDamaged_ExactlyIfAStepWasHarmful()
    {
        var seed = int.Parse(Environment.GetEnvironmentVariable("DRILL_SEED") ?? "1", CultureInfo.InvariantCulture);
        var random = new Random(seed);
        List<LearnerStep> used = [];
        var plays = Enumerable.Range(1, 8).Select(incident => Draw(incident, random, used)).ToArray();

        // A drill mostly waits, so two labs share the work.
        await Task.WhenAll(plays.Chunk(plays.Length / 2).Select(async share =>
        {
            // The detours are timed for the default limits, such as that after which a shop takes a route that does not answer.
            await using var lab = await DemoProgram.Launch("0.02").WhenHealthyAsync();
            var before = await PlayedDrill.ObjectsAsync(lab);
            foreach (var (incident, steps) in share.SelectMany(pair => pair))
            {
                await PlayAsync(lab, incident, steps);
                Assert.Equal(before, await PlayedDrill.ObjectsAsync(lab));
            }
        }));
    }

    /// <summary>The harmful play is first, to show that it sets no best time. Its harmful step is last, so nothing undoes it.</summary>
    private static (int Incident, LearnerStep[] Steps)[] Draw(int incident, Random random, List<LearnerStep> used)
    {
        if (Environment.GetEnvironmentVariable("DRILL_DETOURS") == "all")
        {
            return [.. LearnerSteps.Detours.Where(step => step.Fits(incident)).Select(step => (incident, new[] { step }))];
        }
        return
        [
            (incident, [.. Pick(LearnerSteps.Harmless, 1), .. Pick(LearnerSteps.Harmful, 1)]),
            (incident, [.. Pick(LearnerSteps.Harmless, 1), .. Pick(LearnerSteps.Detours, 1)]),
        ];

        LearnerStep[] Pick(LearnerStep[] steps, int count)
        {
            LearnerStep[] fitting = [.. steps.Where(step => step.Fits(incident))];
            random.Shuffle(fitting);
            LearnerStep[] picked = [.. fitting.OrderBy(used.Contains).Take(count)];
            used.AddRange(picked);
            return picked;
        }
    }

    private static async Task<string> ReadLastHintAsync(PlayedDrill drill) =>
        string.Join('\n', (await drill.HintsAsync())[2]!["commands"]!.AsArray());

    private async Task PlayAsync(DemoProgram lab, int incident, LearnerStep[] steps)
    {
        await lab.HealthyAsync();
        (await lab.RedisAsync(0, "set", LearnerSteps.Key, "Ada")).Succeeded();
        await Until.SeenAsync("the key to replicate", () => lab.RedisAsync(1, "get", LearnerSteps.Key), reply => reply.Output == "Ada\n");
        var drill = await PlayedDrill.BeginAsync(lab, incident);
        var remedy = await ReadLastHintAsync(drill);
        var script = string.Join('\n', steps.Select(step => step.Script));
        output.WriteLine($"Incident {incident} in {drill.Broken}:\n{script}");
        await drill.RunAsync(script);
        if (steps.Any(step => step.IsFatal))
        {
            var checks = (int)(await drill.UntilAsync(_ => true))["checks"]!;
            await drill.UntilAsync(view => (int)view["checks"]! >= checks + 2);
            await drill.PostAsync("drill/give-up");
        }
        else
        {
            if (steps[^1].Damage is null)
            {
                remedy = await ReadLastHintAsync(drill);
            }
            output.WriteLine(remedy);
            await drill.RunAsync(remedy);
        }

        var ended = await drill.EndedAsync();
        var debrief = ended["debrief"]!;
        var damage = steps[^1].Damage;
        var outcome = (damage, incident) switch
        {
            (not null, _) => "damaged",
            (_, 7) => "workedAround",
            _ => "repaired",
        };
        var story = $"Incident {incident} after\n{script}\n{debrief}";
        Assert.True($"{debrief["outcome"]}" == outcome, story);
        Assert.True($"{debrief["damage"]}".Contains(damage ?? "[]", StringComparison.Ordinal), story);
        Assert.True(ended["incidents"]![incident - 1]!["bestSeconds"] is null == (damage is not null), story);
    }
}
