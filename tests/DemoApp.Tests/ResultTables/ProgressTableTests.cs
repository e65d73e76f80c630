using System.Globalization;
using DemoApp.Features.Drill;
using DemoApp.Features.Workshop;
using Xunit;

namespace DemoApp.Tests.ResultTables;

/// <summary>Besides the words of <see cref="Situation"/>, a row has those of <see cref="TeamWords"/>, each for its observation.</summary>
public sealed class ProgressTableTests
{
    private static readonly string[] TeamWords = ["kubectl", "cart", "key", "drilling", "restoring", "solved", "gave-up"];

    [Fact]
    public void Progress_AfterEachObservation_IsAsTheTableSays() => Table.Check("progress.txt", Describe);

    private static Field[] Describe(string row)
    {
        var observations = row.Split(", ").Select(words => words.Split(' ')).ToArray();
        var record = new ProgressRecord(TeamStep.Connect, Situation.Start);
        List<string> steps = [];
        foreach (var (index, words) in observations.Index())
        {
            record = Observe(record, words, Situation.Play(string.Join(", ", observations[..(index + 1)].Select(WithoutTeamWords))));
            steps.Add($"{record.Step}");
        }

        var view = ProgressView.From("team-1", record, default);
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
        foreach (var word in words.Select(word => word.Split('=')).Where(word => word is ["solved" or "gave-up", _]))
        {
            record = ProgressRules.AddDrill(record, EndDrill(word[0], int.Parse(word[1], CultureInfo.InvariantCulture), world.Now));
        }

        var drill = new DrillView(words.Contains("drilling") ? DrillStatus.Running : DrillStatus.None, true, [])
        {
            Restoring = words.Contains("restoring"),
        };
        return ProgressRules.Next(record, new(world.Now, world.DiagnoseAll(), world.Interventions, drill)
        {
            HasKubectlCalled = words.Contains("kubectl"),
            HasCartChanged = words.Contains("cart"),
            HasKey = words.Contains("key"),
        });
    }

    private static DrillRecord EndDrill(string word, int incident, DateTimeOffset now)
    {
        var (id, hint) = ($"drill-{incident}", new Hint("Look."));
        var isSolved = word == "solved";
        return new(id, incident, new("a", "b", "name", false, []), new("symptom", hint, hint, hint, "cause", "lesson"), new(id, []))
        {
            Status = isSolved ? DrillStatus.Solved : DrillStatus.GivenUp,
            IsRepaired = isSolved ? true : null,
            StartedAt = now.AddSeconds(-incident),
            EndedAt = now,
        };
    }

    private static string WithoutTeamWords(string[] words) =>
        string.Join(' ', words.Where(word => !TeamWords.Contains(word.Split('=')[0])).Prepend("ok"));

    private static double Seconds(DateTimeOffset at) => (at - Situation.Start).TotalSeconds;
}
