using System.Globalization;
using System.Text.RegularExpressions;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests.Generated;

/// <summary>Holds the verdicts against the writes that generated services know they have lost.</summary>
public sealed class GeneratedServiceTests
{
    [Fact]
    [CiTier]
    public void Simulated_EachSoundOnePasses_AndALossOnlyWithinTheStatedTolerance()
    {
        var count = Seeds.Count(few: 300, many: 1500, "SERVICES");

        var runs = Enumerable.Range(0, count).Select(GeneratedService.Create)
            .SelectMany(service => SimulatedTest.RunAll(service).Select(run => Assess(service, run.App, run.Result))).ToList();

        foreach (var (kind, total) in runs.CountBy(run => run.Kind).OrderBy(kind => kind.Key, StringComparer.Ordinal))
        {
            TestContext.Current.TestOutputHelper!.WriteLine($"{kind}: {total}");
        }
        var wrong = runs.FindAll(run => !run.IsRight).ConvertAll(run => run.Text);
        Assert.True(wrong is [], $"{wrong.Count} are wrong:\n{string.Join('\n', wrong.Take(14))}");
        Assert.InRange(runs.Count(run => run.Kind.StartsWith("lossy", StringComparison.Ordinal)), runs.Count / 10, runs.Count / 2);
    }

    private static (string Kind, bool IsRight, string Text) Assess(GeneratedService service, SimulatedService app, ScenarioResult result)
    {
        var (passes, lost) = (result.Verdict == Verdict.Passed, app.Lost);
        var outcome = $"{result.Scenario.Name}: {result.Verdict}, lost {lost.Count}";
        var text = string.Join("\n  ", [$"{service}", outcome, .. result.Failures, .. result.Remarks]);
        if (lost is [])
        {
            return ($"sound, {result.Verdict}", passes, text);
        }
        if (service.HasId && lost.Exists(call => call.Command.Tokens is not [] || HasExactTotal(service, call.Step)))
        {
            return ($"lossy with {{id}}, {result.Verdict}", !passes, text);
        }
        var isRight = !passes || IsWithinTolerance(lost, string.Join('\n', result.Costs.Select(cost => cost.Text)));
        return ($"lossy otherwise, {result.Verdict}", isRight, text);
    }

    /// <summary>Whether only successful requests can have sent the step's commands, so that their total hides no loss.</summary>
    private static bool HasExactTotal(GeneratedService service, ServiceStep step) => (service.IsDeclared || !service.HasWorker)
        && service.Pages.All(page => page.Steps.SkipWhile(other => other.Key != step.Key).ToList() is not [var same, .. var later]
            || (same.Sender == Sender.Request && later.TrueForAll(other => other.OnError != OnError.Fail)));

    /// <summary>Reads the tolerances as a user does, from the verdict's lines. They must name each lost write.</summary>
    private static bool IsWithinTolerance(List<ServiceCall> lost, string costs)
    {
        var counted = Regex.Matches(costs, @"Only counted: (?<names>[^.]*), which can hide up to (?<max>\d+) lost write");
        var unfollowed = Regex.Matches(costs, @"Not checked: (?<names>[^.]*), which [^.]*\. .* up to (?<max>\d+) request");
        return lost.GroupBy(call => call.Command.Activity).All(ofWrite => Covers(counted, ofWrite.Key, ofWrite.Count())
            || Covers(unfollowed, ofWrite.Key, ofWrite.DistinctBy(call => call.Request).Count()));

        static bool Covers(MatchCollection tolerances, Activity write, int count) => tolerances.Any(tolerance =>
            tolerance.Groups["names"].Value.Split(", ").Any(write.HasName)
            && count <= int.Parse(tolerance.Groups["max"].Value, CultureInfo.InvariantCulture));
    }
}
