using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Workshop;

/// <summary>A team pastes the blocks of docs/terminal.md into Bash, and then does only what its feedback says.</summary>
[Collection(typeof(MostlyWaiting))]
public sealed partial class FeedbackPropertyTests
{
    private const string Team = "--Workshop:Team=team-1";

    /// <summary>The failover has the most conditions, which are four. The first feedback may be about a line that has just run.</summary>
    private const int MaxFixes = 5;

    /// <summary>Feedback would begin after five seconds.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(7);

    private static readonly string Handout =
        File.ReadAllText(Path.Combine(Repository.Root, "docs", "terminal.md")).ReplaceLineEndings("\n");

    private static readonly Dictionary<string, string> Blocks =
        Block().Matches(Handout).ToDictionary(block => block.Groups["title"].Value, block => block.Groups["lines"].Value);

    public static TheoryData<int> Teams => [.. Enumerable.Range(Seeds.Count(1, 1, "FIRST_SEED"), Seeds.Count(2, 20, "MISTAKE_SEEDS"))];

    /// <summary>With an odd seed, the team also forgets what it has to do in the browser.</summary>
    [Theory]
    [MemberData(nameof(Teams))]
    public async Task Step_WithOneLineDroppedMovedOrMisspelt_IsTickedOrGetsASentence_WhichLeadsToTheTick(int seed)
    {
        await using var program = await DemoProgram.StartAsync("0.05", Team);
        var (random, usesBrowser) = (new Random(seed), seed % 2 == 0);
        await PasteAsync(program, Blocks["Connect"]);
        await AwaitStepAsync(program, "Put something at stake");
        if (usesBrowser)
        {
            await FillCartAsync(program);
        }
        await PlayAsync(program, "Put something at stake", random);
        await PlayAsync(program, "Break", random);
        await AwaitStepAsync(program, "Fail over");
        await PlayAsync(program, "Fail over", random);
        (await PasteAsync(program, ClientsBlock().Match(Handout).Value)).Succeeded();
        if (usesBrowser)
        {
            Assert.Equal("Repair", $"{(await GoOnAsync(program))["stepTitle"]}");
        }
        await PlayAsync(program, "Repair", random);
        await PlayAsync(program, "Clean up", random);
        Assert.Equal("", await ListLeftoversAsync(program));
        await DisturbAsync(program, random);
    }

    [Fact]
    public async Task Blocks_AsTheyArePrinted_GetNoFeedback_ButADeletedRecDoes()
    {
        await using var program = await DemoProgram.StartAsync("0.05", Team);
        await PasteAsync(program, Blocks["Break"]);
        await AwaitStepAsync(program, "Fail over");

        foreach (var (block, next) in new[] { ("Watch", "Fail over"), ("Fail over", "Fail over"), ("Repair", "Clean up") })
        {
            await PasteAsync(program, Blocks[block]);
            await AwaitAsync(program, $"the tick of {block}", seen => IsDone(seen, block));
            var reached = (DateTimeOffset)(await AwaitStepAsync(program, next))["at"]!;
            var later = await AwaitAsync(
                program, "time to pass", seen => HasFeedback(seen) || (DateTimeOffset)seen["at"]! > reached + Silence);

            // A busy machine may keep the team on a step for the minute after which it gets feedback anyway.
            var timeOnStep = (DateTimeOffset)later["at"]! - (DateTimeOffset)later["since"]!;
            Assert.True(!HasFeedback(later) || timeOnStep >= TimeSpan.FromMinutes(1), $"{later["feedback"]}");
        }

        await PasteAsync(program, "kubectl delete rec demo-clustera --wait=false");
        var feedback = (await AwaitAsync(program, "feedback", NeedsReset))["feedback"]!;
        Assert.Equal("The lab has lost the rec demo-clustera. Press Start over to get it back.", $"{feedback["text"]}");
        Assert.Null(feedback["command"]);
        await program.DoAsync(Requests.Reset);
        await AwaitAsync(program, "the feedback's end", seen => !HasFeedback(seen));

        static bool NeedsReset(JsonNode seen) => (bool?)seen["feedback"]?["needsReset"] == true;
    }

    /// <summary>Breaks again, plays a lesson and starts over in a random order, and then restarts. None of it changes the result.</summary>
    private static async Task DisturbAsync(DemoProgram program, Random random)
    {
        Func<Task>[] actions =
        [
            () => BreakAgainAsync(program), () => program.DoAsync(Requests.Reset),
            () => program.DoAsync("""{"kind":"lesson","lesson":"break-prepared"}"""),
        ];
        random.Shuffle(actions);
        var stored = Path.Combine(program.DataDirectory, "progress.json");
        await Until.TrueAsync("final figures", () => (bool)JsonNode.Parse(File.ReadAllText(stored))!["outage"]!["isMeasured"]!);
        var result = await ReadResultAsync(program);
        foreach (var action in actions)
        {
            await program.HealthyAsync();
            await action();
            Assert.Equal(result, await ReadResultAsync(program));
        }

        await program.InterruptAsync();
        await using var restarted = await DemoProgram.RestartAsync(program, Team);
        Assert.Equal(result, await ReadResultAsync(restarted));
    }

    private static async Task BreakAgainAsync(DemoProgram program)
    {
        await PasteAsync(program, Blocks["Break"]);
        var feedback = (await AwaitAsync(program, "feedback on the second break", HasFeedback))["feedback"]!;
        Assert.Contains("Your first outage stays your result.", $"{feedback["text"]}", StringComparison.Ordinal);
        await Until.SeenAsync("the pods", program.ClusterAsync, cluster => $"{cluster["diagnosis"]!["phase"]}" == "AwaitingRepair");
        await FollowAsync(program, feedback);
        await AwaitAsync(program, "the feedback's end", seen => !HasFeedback(seen));
    }

    private static async Task<string> ReadResultAsync(DemoProgram program)
    {
        var progress = await AwaitAsync(program, "the progress", _ => true);
        var ticks = progress["steps"]!.AsArray().Where(step => (bool)step!["isDone"]!).Select(step => step!["id"]);
        var questions = progress["predictions"]!.AsArray().Select(asked => $"{asked!["openedAt"]} {asked["result"]}");
        return $"{progress["createdAt"]} {string.Join(' ', ticks)} {string.Join(' ', questions)} {progress["outage"]!.ToJsonString()}";
    }

    private static async Task PlayAsync(DemoProgram program, string step, Random random)
    {
        var lines = HandoutMistakes.Make(Blocks[step], random);
        Log($"{step}: {DescribeMistake(Blocks[step], lines)}");
        await PasteAsync(program, lines);

        var progress = await AwaitAnswerAsync();
        for (var fixes = 0; !IsDone(progress, step); fixes++)
        {
            var feedback = progress["feedback"]!;
            Log($"    {feedback["text"]}");
            Assert.Equal(step, $"{progress["stepTitle"]}");
            Assert.True(fixes < MaxFixes, $"The feedback does not finish {step}.");
            await FollowAsync(program, feedback);
            await AwaitAsync(program, "the effect of the fix", seen => !JsonNode.DeepEquals(seen["feedback"], feedback));
            progress = await AwaitAnswerAsync();
        }

        Task<JsonNode> AwaitAnswerAsync() =>
            AwaitAsync(program, $"a sentence or the tick of {step}", seen => HasFeedback(seen) || IsDone(seen, step));
    }

    private static async Task FollowAsync(DemoProgram program, JsonNode feedback)
    {
        if ((string?)feedback["command"] is { } command)
        {
            // Feedback follows the lab with a delay, so the team's own last line may have done this already, and it then fails.
            // The wait for the feedback's change judges the command.
            Log($"    {(await PasteAsync(program, command)).Error}".TrimEnd());
            return;
        }

        Assert.Equal("Nobody has filled a cart. Add a mug to yours in the shop.", $"{feedback["text"]}");
        await FillCartAsync(program);
    }

    private static async Task<string> ListLeftoversAsync(DemoProgram program) => (await PasteAsync(program, """
        set -e
        kubectl get job/clients svc/testdb-federated --ignore-not-found -o name
        for context in demo-clustera demo-clusterb; do kubectl --context $context get svc -l federation -o name; done
        """)).Succeeded().Output;

    private static async Task<JsonNode> GoOnAsync(DemoProgram program)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/v1/progress/next");
        request.Headers.Authorization = new("Bearer", DemoProgram.Passcode);
        using var response = await program.Http.SendAsync(request, TestContext.Current.CancellationToken);
        return JsonNode.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!;
    }

    private static string DescribeMistake(string block, string changed)
    {
        var (before, after) = (block.Split('\n'), changed.Split('\n'));
        if (after.Except(before).FirstOrDefault() is { } misspelt)
        {
            return $"typed {misspelt}";
        }
        if (before.Except(after).FirstOrDefault() is { } dropped)
        {
            return $"dropped {dropped}";
        }
        return $"reordered the lines to {string.Join(' ', after.Select(line => Array.IndexOf(before, line) + 1))}";
    }

    private static async Task FillCartAsync(DemoProgram program)
    {
        using var mug = new StringContent("""{"product":"mug"}""", Encoding.UTF8, "application/json");
        using var added = await program.Http.PostAsync("/api/v1/sites/demo-clustera/cart", mug, TestContext.Current.CancellationToken);
        added.EnsureSuccessStatusCode();
    }

    private static bool HasFeedback(JsonNode progress) => progress["feedback"] is not null;

    private static bool IsDone(JsonNode progress, string title) =>
        (bool)progress["steps"]!.AsArray().Single(step => $"{step!["title"]}" == title)!["isDone"]!;

    private static void Log(string line) => TestContext.Current.TestOutputHelper!.WriteLine(line);

    /// <summary>Like a terminal, it goes on after a command that fails.</summary>
    private static Task<ToolAnswer> PasteAsync(DemoProgram program, string lines) =>
        Tool.RunAsync("bash", ["-c", lines], environment: LabTools.Environment(program));

    private static Task<JsonNode> AwaitStepAsync(DemoProgram program, string title) =>
        AwaitAsync(program, $"the step {title}", progress => $"{progress["stepTitle"]}" == title);

    private static Task<JsonNode> AwaitAsync(DemoProgram program, string what, Func<JsonNode, bool> isSeen) => Until.SeenAsync(
        what, async () => JsonNode.Parse(await program.Http.GetStringAsync("/api/v1/progress", TestContext.Current.CancellationToken))!,
        isSeen);

    [GeneratedRegex(@"(?ms)^## (\d\. )?(?<title>[^\n]+)\n((?!^## ).)*?^```sh\n(?<lines>.*?)\n```")]
    private static partial Regex Block();

    [GeneratedRegex(@"(?s)echo 'apiVersion: batch/v1.*?\| kubectl apply -f -")]
    private static partial Regex ClientsBlock();
}
