using System.Globalization;
using DemoApp.Features.Drill;
using DemoApp.Features.Workshop;
using Xunit;

namespace DemoApp.Tests.ResultTables;

/// <summary>A row has the words of <see cref="TeamSituation"/>.</summary>
public sealed class ProgressTableTests
{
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
        var view = TeamSituation.Play(row).View;
        return [Field.List("step", $"{view.Step}", Field.If(view.IsWaiting, "waiting")),
            new("text", view.Feedback?.Text ?? "(none)"), new("command", view.Feedback?.Command ?? "")];
    });

    [Fact]
    public void Team_InAnyStateForFiveMinutes_HasATickOrASentence()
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
            var row = $"{paths[random.Next(paths.Length)]}, {state}, {state}, {state} after=300";
            var view = TeamSituation.Play(row).View;
            Assert.True(view.Steps.Single(step => step.Id == view.Step).IsDone || view.Feedback is not null, row);
        });
    }

    private static Field[] Describe(string row)
    {
        var (view, steps, _) = TeamSituation.Play(row);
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

    private static double Seconds(DateTimeOffset at) => (at - Situation.Start).TotalSeconds;
}
