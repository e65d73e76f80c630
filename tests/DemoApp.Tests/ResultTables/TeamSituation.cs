using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Workshop;
using DemoApp.Kubernetes;
using DemoApp.Platform.Files;

namespace DemoApp.Tests.ResultTables;

/// <summary>Plays a row through a team's rules. Besides the words of <see cref="Situation"/>, it has <see cref="TeamWords"/>.</summary>
internal static class TeamSituation
{
    /// <summary>Each holds only for its observation.</summary>
    private static readonly string[] TeamWords =
    [
        "kubectl", "cart", "key", "drilling", "restoring", "solved", "gave-up", "interrupted", "changed", "deleted", "ran", "labels",
        "rladmin-runs", "lost", "job", "unread", "go-on", "undecided", "unseen-kubectl", "left-incident", "restart",
    ];

    /// <param name="isAsked">Whether the team gets its questions. If not, the word "undecided" stands for the first one.</param>
    public static IEnumerable<(ProgressRecord Record, TeamFacts Facts)> Follow(string row, bool isAsked)
    {
        var observations = row.Split(", ").Select(words => words.Split(' ')).ToArray();
        var record = new ProgressRecord(TeamStep.Connect, Situation.Start);
        foreach (var (index, words) in observations.Index())
        {
            var world = Situation.Play(string.Join(", ", observations[..(index + 1)].Select(WithoutTeamWords))).World;
            if (words.Contains("restart"))
            {
                record = StoredJson.Web.Read<ProgressRecord>(JsonSerializer.Serialize(record, JsonSerializerOptions.Web));
            }

            record = record with { Predictions = isAsked ? Ask(record, world) : ReadQuestion(words) };
            (record, var facts) = Observe(record, words, world);
            yield return (record, facts);
        }

        static ImmutableArray<Prediction> Ask(ProgressRecord record, ObservedState world) =>
            world.Running.Any(operation => operation.Kind.Intent == Intent.Exercise)
                ? record.Predictions
                : TeamQuestions.Next(record, PredictionObserver.Observe("a", world, []));

        static ImmutableArray<Prediction> ReadQuestion(string[] words) =>
            words.Contains("undecided") ? [new(Question.Pods.Id, PredictionState.Closed, default)] : [];
    }

    public static (ProgressView View, IEnumerable<string> Steps, ProgressRecord Record) Play(string row, bool isAsked = false)
    {
        var records = Follow(row, isAsked).Select(observed => observed.Record).ToList();
        return (ProgressView.From("team-1", records[^1], default), records.Select(record => $"{record.Step}"), records[^1]);
    }

    private static (ProgressRecord, TeamFacts) Observe(ProgressRecord record, string[] words, ObservedState world)
    {
        foreach (var word in words.Select(word => word.Split('=')).Where(word => word is ["solved" or "gave-up" or "interrupted", _]))
        {
            record = ProgressRules.AddDrill(record, EndDrill(word[0], int.Parse(word[1], CultureInfo.InvariantCulture), world.Now));
        }

        if (words.Contains("go-on"))
        {
            record = ProgressRules.GoOn(record, world.Now);
        }

        var drill = new DrillView(words.Contains("drilling") ? DrillStatus.Running : DrillStatus.None, true, [])
        {
            Restoring = words.Contains("restoring"),
            NeedsReset = words.Contains("left-incident"),
        };
        var facts = new TeamFacts(world.Now, world.DiagnoseAll(), world.Clusters, world.Interventions, drill)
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
        };
        return (ProgressRules.Next(record, facts), facts);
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
}
