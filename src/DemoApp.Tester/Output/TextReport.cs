using DemoApp.Tester.Processes;
using DemoApp.Tester.Verdicts;

namespace DemoApp.Tester.Output;

/// <summary>Prints the test's outcome for a terminal or a CI log.</summary>
internal static class TextReport
{
    public static void WriteBaseline(TestReport report, TextWriter output)
    {
        var learned = report.DescribeLearned(report.IsBrief).Select(line => $"It {line}");
        foreach (var line in learned.Concat(report.Costs.Select(cost => cost.Text)))
        {
            output.WriteLine($"  {OutputTail.ToPlainText(line).ReplaceLineEndings($"{output.NewLine}    ")}");
        }
    }

    public static void WriteResults(TestReport report, TextWriter output, TextWriter errors)
    {
        if (report.Results.Count > 0)
        {
            var width = report.Results.Max(result => result.Scenario.Name.Length);
            var labelWidth = report.Results.Max(result => TestReport.Label(result.Verdict).Length);
            output.WriteLine();
            foreach (var result in report.Results)
            {
                var label = TestReport.Label(result.Verdict).PadRight(labelWidth);
                output.WriteLine($"{label}  {result.Scenario.Name.PadRight(width)}  {result.Summary}");
                var details = report.IsBrief ? [] : result.Details;
                string[] lines =
                [
                    .. result.Failures, .. details, .. result.Doubts.Select(doubt => doubt.Text), .. result.Costs.Select(cost => cost.Text),
                    .. result.FailureNotes, .. QuoteOutputOnce(report, result),
                ];
                foreach (var line in lines)
                {
                    output.WriteLine($"      {line.ReplaceLineEndings($"{output.NewLine}        ")}");
                }
            }
            output.WriteLine();
            var rare = report.NotJudged;
            if (report.IsBrief && rare.Any())
            {
                rare = ["Some commands were too rare to be checked. --verbose lists them."];
            }
            var totals = report.UnjudgedWaits is { } waits ? $"{report.Totals}. {waits}" : report.Totals;
            foreach (var line in rare.Append(totals))
            {
                output.WriteLine(line);
            }
        }
        if (report.Error is { } error)
        {
            errors.WriteLine($"The test could not be run. {OutputTail.ToPlainText(error)}");
        }
    }

    /// <summary>One defect often crashes the application in every scenario, and its stack traces would bury the verdicts.</summary>
    private static string[] QuoteOutputOnce(TestReport report, ScenarioResult result)
    {
        var first = report.Results.First(other => other.LastOutput.SequenceEqual(result.LastOutput));
        return result.LastOutput is [] || ReferenceEquals(first, result)
            ? result.LastOutput
            : [$"The command's last output was the same as in {first.Scenario.Name}."];
    }
}
