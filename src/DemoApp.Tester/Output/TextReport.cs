using DemoApp.Tester.Processes;

namespace DemoApp.Tester.Output;

/// <summary>Prints the test's outcome for a terminal or a CI log.</summary>
internal static class TextReport
{
    public static void WriteBaseline(TestReport report, TextWriter output)
    {
        foreach (var line in report.DescribeLearned(report.IsBrief).Select(learned => $"It {learned}").Concat(report.Remarks))
        {
            output.WriteLine($"  {OutputTail.ToPlainText(line)}");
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
                foreach (var line in result.Failures.Concat(details).Concat(result.Gaps).Concat(result.Remarks))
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
            foreach (var line in rare.Append(report.Totals))
            {
                output.WriteLine(line);
            }
        }
        if (report.Error is { } error)
        {
            errors.WriteLine($"The test could not be run. {OutputTail.ToPlainText(error)}");
        }
    }
}
