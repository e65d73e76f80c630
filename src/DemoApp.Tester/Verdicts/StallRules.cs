using static DemoApp.Tester.Wording;

namespace DemoApp.Tester.Verdicts;

/// <summary>
/// The rules for a scenario in which the test itself stalled. The measured times include waits that are not the application's, and run
/// time leaves out time in which its timeouts expired. So a verdict stands only if both clocks give it.
/// </summary>
internal sealed class StallRules(Observation seen)
{
    private readonly Judge measured = new(new(seen));
    private readonly Judge withoutStalls = new(new(seen.WithoutStalls()));

    /// <summary>Whether nothing but a stall stands between the scenario and a pass.</summary>
    public bool PassesWithoutStalls => ResultWithoutStalls.Verdict == Verdict.Passed;

    private ScenarioResult ResultWithoutStalls => field ??= withoutStalls.Decide();

    private string Stalled => $"The test itself stalled for {Format(seen.Stalls.Total)}";

    public ScenarioResult Decide()
    {
        if (seen.Stalls.Periods is [])
        {
            return ResultWithoutStalls;
        }
        var asMeasured = measured.Decide();
        var result = ResultWithoutStalls with { Seen = seen, Summary = asMeasured.Summary, Recoveries = asMeasured.Recoveries };
        var figures = $"Without that time: {ResultWithoutStalls.Summary}.";
        return (asMeasured.Verdict, result.Verdict) switch
        {
            (Verdict.Failed, Verdict.Failed) =>
                result with { FailureNotes = [$"{Stalled}, which does not account for this failure. {figures}"] },
            (Verdict.Failed, _) => LeaveUnjudged(measured.FindProblems()),
            (_, Verdict.Failed) => LeaveUnjudged(withoutStalls.FindProblems()),
            (Verdict.NotJudged, Verdict.Passed) => LeaveUnjudged(asMeasured.Doubts.Select(doubt => doubt.Observed)),
            _ => result,
        };

        ScenarioResult LeaveUnjudged(IEnumerable<string> problems) => result with
        {
            Failures = [],
            Details = [],
            Remarks = [DescribeDoubt(problems, $" {figures}"), .. result.Remarks],
            IsUnjudgedForStall = true,
        };
    }

    /// <summary>Applies the same rule to <see cref="Judge.FindRelapses"/>.</summary>
    public ScenarioResult AddRelapses(ScenarioResult result)
    {
        string[] asMeasured = [.. measured.FindRelapses()];
        string[] inRunTime = [.. withoutStalls.FindRelapses()];
        if (asMeasured is [] && inRunTime is [])
        {
            return result with { Remarks = [.. result.Remarks, .. withoutStalls.FindMissingReaders()] };
        }
        if (asMeasured is [] || inRunTime is [])
        {
            return result with { Remarks = [.. result.Remarks, DescribeDoubt([.. asMeasured, .. inRunTime])], IsUnjudgedForStall = true };
        }
        return result with { Failures = [.. result.Failures, .. inRunTime] };
    }

    private Doubt DescribeDoubt(IEnumerable<string> problems, string figures = "") => new(
        $"{string.Join(' ', problems)}\n{Stalled}, which can account for that.{figures}", "Run it again when the machine is less busy.");
}
