using System.Xml.Linq;
using DemoApp.Tester.Processes;
using DemoApp.Tester.Verdicts;

namespace DemoApp.Tester.Output;

/// <summary>Builds the JUnit XML that CI systems read: one test case for each scenario. One without a verdict is an error.</summary>
internal static class JUnitReport
{
    public static XDocument Create(TestReport report)
    {
        var suite = OutputTail.ToPlainText(report.Options.Name ?? "demoapp");
        var notRun = report.Options.Scenarios.Skip(report.Results.Count).ToList();
        var stalled = Math.Round(report.Results.Sum(result => result.Stalled.TotalSeconds), 3);
        return new(new XElement(
            "testsuites",
            new XElement(
                "testsuite",
                new XAttribute("name", suite),
                new XAttribute("tests", report.Options.Scenarios.Count),
                new XAttribute("failures", report.Count(Verdict.Failed)),
                new XAttribute("errors", notRun.Count + report.Count(Verdict.NotJudged)),
                new XAttribute("time", Math.Round(report.Results.Sum(result => result.Duration.TotalSeconds), 3)),
                new XElement("properties", Property("stalledSeconds", stalled)),
                report.Results.Select(result => Case(
                    result.Scenario, result.Duration,
                    result.Verdict switch
                    {
                        Verdict.Failed => Problem("failure", result.Summary, result.Failures),
                        Verdict.NotJudged => Problem("error", "The scenario was not judged.", result.Doubts.Select(doubt => doubt.Text)),
                        _ => null,
                    },
                    new XElement("system-out", Describe(result)))),
                notRun.Select(scenario => Case(scenario, default, Problem("error", "The scenario could not be run.", [report.Error]))),
                new XElement("system-out", Join([.. DescribeVariables(report), .. report.NotJudged])))));

        XElement Case(Scenario scenario, TimeSpan duration, params XElement?[] content) => new(
            "testcase",
            new XAttribute("classname", suite),
            new XAttribute("name", scenario.Name),
            new XAttribute("time", Math.Round(duration.TotalSeconds, 3)),
            content);
    }

    private static string Describe(ScenarioResult result) => Join(
        [result.Summary, .. result.Details, .. result.Remarks.Select(remark => remark.Text), .. result.FailureNotes, .. result.LastOutput]);

    private static IEnumerable<string> DescribeVariables(TestReport report) => report.Variables.SelectMany(command =>
        command.Value.Select(line => $"  {line}").Prepend(command.Key == 0 ? "The command got:" : $"Worker {command.Key} got:"));

    private static XElement Property(string name, double value) =>
        new("property", new XAttribute("name", name), new XAttribute("value", value));

    private static XElement Problem(string kind, string message, IEnumerable<string?> lines) =>
        new(kind, new XAttribute("message", message), Join(lines));

    private static string Join(IEnumerable<string?> lines) => OutputTail.ToPlainText(string.Join('\n', lines));
}
