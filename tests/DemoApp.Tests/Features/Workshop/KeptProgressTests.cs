using DemoApp.Features.Operations.Model;
using DemoApp.Features.Workshop;
using DemoApp.Tests.ResultTables;
using Xunit;

namespace DemoApp.Tests.Features.Workshop;

/// <summary>What a team has done is kept.</summary>
public sealed class KeptProgressTests
{
    [Fact]
    public void Team_AfterLessonsRestartsBreaksAndStartingOver_KeepsWhatItHasDone()
    {
        var ends = Enumerable.Range(0, Seeds.Count(60, 1000)).Select(Walk).ToList();

        Assert.Contains(ends, record => record.HasRepaired);
        Assert.Contains(ends, record => record.Predictions is [{ State: PredictionState.Decided }, { State: PredictionState.Decided }]);
    }

    [Theory]
    [InlineData("recovering, silent, ok, ok", false)]
    [InlineData("recovering, silent, federated, federated flag", true)]
    [InlineData("recovering, silent, ok, b.recovering", true)]
    [InlineData("recovering, silent, ok, running=lose-one-pod", true)]
    [InlineData("recovering, silent, recovering", false)]
    public void Figures_OfTheResult_AreFinalOnceAnotherFailureBegins(string row, bool isMeasured) =>
        Assert.Equal(isMeasured, TeamSituation.Play(row).Record.Outage!.IsMeasured);

    private static ProgressRecord Walk(int seed)
    {
        var walk = new TeamWalk(new(seed));
        var row = string.Join(", ", Enumerable.Range(0, 14).SelectMany(_ => walk.Act()).Prepend("ok"));
        var before = new ProgressRecord(TeamStep.Connect, Situation.Start);
        foreach (var (index, (after, facts)) in TeamSituation.Follow(row, isAsked: true).Index())
        {
            Assert.True(FindLoss(before, after, facts) is null, $"{FindLoss(before, after, facts)} in observation {index} of: {row}");
            before = after;
        }
        return before;
    }

    /// <summary>Returns what an observation has taken from the team, or has wrongly credited to it.</summary>
    private static string? FindLoss(ProgressRecord before, ProgressRecord after, TeamFacts facts)
    {
        var (oldTicks, newTicks) = (ListTicks(before), ListTicks(after));
        var isAbandoned = (before.Result?.Status, after.Result?.Status) is (TeamOutageStatus.Running, TeamOutageStatus.Abandoned);
        var byKubectl = newTicks.Except(oldTicks).Except(after.Result?.WithoutKubectl ?? []);
        (bool IsLost, string What)[] losses =
        [
            (before.Predictions.Except(after.Predictions).Any(asked => asked.State == PredictionState.Decided), "A prediction is lost"),
            (before.HasRepaired && DescribeResult(before) != DescribeResult(after), "The result has changed"),
            (!isAbandoned && oldTicks.Except(newTicks).Any(), "A tick is lost"),
            (before.Drills.ExceptBy(after.Drills.Select(drill => drill.Id), drill => drill.Id).Any(), "A drill is lost"),
            (facts.IsExercising && before.Result?.BeganAt != after.Result?.BeganAt, "A lesson's outage is the team's"),
            (facts.IsResetting && byKubectl.Any(step => step is TeamStep.Repair or TeamStep.Reset), "Start over counts as kubectl"),
        ];
        return losses.FirstOrDefault(loss => loss.IsLost).What;

        static string DescribeResult(ProgressRecord record) =>
            $"{record.Result?.BeganAt} {record.Result?.FailedOverAt} {record.Result?.RepairedAt}";

        static TeamStep[] ListTicks(ProgressRecord record) =>
            [.. ProgressView.From("team-1", record, default).Steps.Where(step => step.IsDone).Select(step => step.Id)];
    }
}
