using System.Globalization;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Workshop;
using DemoApp.Kubernetes;
using Xunit;

namespace DemoApp.Tests.ResultTables;

/// <summary>Besides the words of <see cref="Situation"/>, a row has those of <see cref="TeamWords"/>, each for its observation.</summary>
public sealed class ProgressTableTests
{
    private static readonly string[] TeamWords =
    [
        "kubectl", "cart", "key", "drilling", "restoring", "solved", "gave-up", "interrupted", "changed", "deleted", "ran", "labels",
        "rladmin-runs", "lost", "job", "unread", "go-on", "undecided", "unseen-kubectl", "left-incident",
    ];

    [Fact]
    public void Progress_AfterEachObservation_IsAsTheTableSays() => Table.Check("progress.txt", Describe);

    [Fact]
    public void Step_ThatATeamComesBackTo_AddsUpItsTimes()
    {
        var world = Situation.Play("ok").World;
        var record = new ProgressRecord(TeamStep.Connect, Situation.Start);
        foreach (var (second, drill) in new[] { (10, DrillStatus.None), (40, DrillStatus.Running), (100, DrillStatus.None) })
        {
            var facts = new TeamFacts(Situation.Start.AddSeconds(second), world.DiagnoseAll(), [], [], new(drill, true, []));
            record = ProgressRules.Next(record, facts with { HasKubectlCalled = true });
        }

        var steps = ProgressView.From("team-1", record, Situation.Start.AddSeconds(105)).Steps;

        Assert.Equal(
            ["Connect 10", "Stake 35", "FirstDrill 60"], steps.Where(step => step.Seconds > 0).Select(step => $"{step.Id} {step.Seconds}"));
    }

    [Fact]
    public void Feedback_AfterTheLastObservation_IsAsTheTableSays() => Table.Check("feedback.txt", row =>
    {
        var view = Play(row).View;
        return [Field.List("step", $"{view.Step}", Field.If(view.IsWaiting, "waiting")),
            new("text", view.Feedback?.Text ?? "(none)"), new("command", view.Feedback?.Command ?? "")];
    });

    [Fact]
    public void Team_InAnyStateForThreeMinutes_HasATickOrASentence()
    {
        string[] paths =
        [
            "ok", "kubectl", "kubectl cart", "kubectl cart key", "recovering", "recovering, silent",
            "recovering, silent, silent route=group", "recovering, silent, federated", "recovering, silent, ok",
        ];
        string[][] choices =
        [
            ["ok", "silent", "silent in-recovery", "recovering", "silent fault=silent", "all.silent"],
            ["ok", "federated", "federated-alone", "federated-remote", "federated port=11096"],
            ["ok", "route=testdb-federated", "route=testdb-federated shop-silent", "route=group", "stored-route=tsetdb"],
            ["ok", "labels=yes/yes", "labels=-/true", "unread"], ["ok", "job"], ["ok", "key"], ["ok", "undecided"],
        ];
        var random = new Random(1);

        Assert.All(Enumerable.Range(0, 400), _ =>
        {
            var state = string.Join(' ', choices.Select(words => words[random.Next(words.Length)]));
            var row = $"{paths[random.Next(paths.Length)]}, {state}, {state}, {state} after=180";
            var view = Play(row).View;
            Assert.True(view.Steps.Single(step => step.Id == view.Step).IsDone == (view.Feedback is null), row);
        });
    }

    private static (ProgressView View, List<string> Steps) Play(string row)
    {
        var observations = row.Split(", ").Select(words => words.Split(' ')).ToArray();
        var record = new ProgressRecord(TeamStep.Connect, Situation.Start);
        List<string> steps = [];
        foreach (var (index, words) in observations.Index())
        {
            record = Observe(record, words, Situation.Play(string.Join(", ", observations[..(index + 1)].Select(WithoutTeamWords))));
            steps.Add($"{record.Step}");
        }
        return (ProgressView.From("team-1", record, default), steps);
    }

    private static Field[] Describe(string row)
    {
        var (view, steps) = Play(row);
        var outage = view.Outage;
        return
        [
            Field.List("steps", steps),
            Field.List(
                "now", $"since {Seconds(view.Since)} s", Field.If(view.IsWaiting, "waiting"), Field.If(view.IsDrilling, "drilling"),
                $"shop {view.ShopStatus?.ToString(CultureInfo.InvariantCulture) ?? "unknown"}"),
            Field.List("done", view.Steps.Where(step => step.IsDone).Select(step => $"{step.Id}")),
            new("outage", outage is null ? "" : $"{outage.Status} in {outage.Cluster} from {Seconds(outage.BeganAt)} s"),
            Field.List("without kubectl", outage?.WithoutKubectl.Select(step => $"{step}") ?? []),
            Field.List("drills", view.Drills.Select(drill => $"{drill.Incident} {drill.Outcome} in {drill.Seconds} s")),
        ];
    }

    private static ProgressRecord Observe(ProgressRecord record, string[] words, Situation situation)
    {
        var world = situation.World;
        foreach (var word in words.Select(word => word.Split('=')).Where(word => word is ["solved" or "gave-up" or "interrupted", _]))
        {
            record = ProgressRules.AddDrill(record, EndDrill(word[0], int.Parse(word[1], CultureInfo.InvariantCulture), world.Now));
        }

        record = record with { Predictions = words.Contains("undecided") ? [new(Question.Pods.Id, PredictionState.Closed, default)] : [] };
        if (words.Contains("go-on"))
        {
            record = ProgressRules.GoOn(record, world.Now);
        }

        var drill = new DrillView(words.Contains("drilling") ? DrillStatus.Running : DrillStatus.None, true, [])
        {
            Restoring = words.Contains("restoring"),
            NeedsReset = words.Contains("left-incident"),
        };
        return ProgressRules.Next(record, new(world.Now, world.DiagnoseAll(), world.Clusters, world.Interventions, drill)
        {
            HasKubectlCalled = words.Contains("kubectl"),
            HasCartChanged = words.Contains("cart"),
            Pace = world.Pace,
            SeesKubectl = !words.Contains("unseen-kubectl"),
            HasKey = world.Answers("a") ? words.Contains("key") : null,
            Writes = [.. words.Select(word => word.Split('=')).Select(ToWrite).OfType<ClusterWrite>()],
            Objects = words.Contains("unread") ? null : (FindValue(words, "labels") ?? "-/-").Split('/').Zip(world.Names).ToDictionary(
                pair => pair.Second, pair => new HandoutObjects(pair.First == "-" ? null : pair.First, words.Contains("job"))),
            IsDatabaseRecovering = words.Contains("rladmin-runs"),
            Lost = FindValue(words, "lost") is { } lost ? $"the {lost}" : null,
        });
    }

    private static string? FindValue(string[] words, string name) =>
        words.Select(word => word.Split('=')).FirstOrDefault(word => word[0] == name)?[1];

    private static ClusterWrite? ToWrite(string[] word)
    {
        var write = new ClusterWrite(default, "a", "update", word[^1], "redis", "name", new Dictionary<string, string?>(), []);
        return word[0] switch
        {
            "changed" => write,
            "deleted" => write with { Verb = "delete" },
            "ran" => write with { Verb = "exec", Kind = "Pod", Command = word[1].Split('+') },
            _ => null,
        };
    }

    private static DrillRecord EndDrill(string word, int incident, DateTimeOffset now)
    {
        var (id, hint) = ($"drill-{incident}", new Hint("Look."));
        var isSolved = word == "solved";
        return new(id, incident, new("a", "b", "name", false, []), new("symptom", hint, hint, hint, "cause", "lesson"), new(id, []))
        {
            Status = isSolved ? DrillStatus.Solved : DrillStatus.GivenUp,
            IsRepaired = isSolved ? true : null,
            WantsRestore = word == "gave-up",
            StartedAt = now.AddSeconds(-incident),
            EndedAt = now,
        };
    }

    private static string WithoutTeamWords(string[] words) =>
        string.Join(' ', words.Where(word => !TeamWords.Contains(word.Split('=')[0])).Prepend("ok"));

    private static double Seconds(DateTimeOffset at) => (at - Situation.Start).TotalSeconds;
}
