using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Output;

/// <summary>The outcome of <c>demoapp test</c>, from which the terminal's text, the JUnit file and the HTML report are made.</summary>
internal sealed class TestReport(AppTestOptions options, DateTimeOffset startedAt)
{
    public const int Passed = 0, Failed = 1, NotRun = 2;

    public AppTestOptions Options => options;

    public DateTimeOffset StartedAt => startedAt;

    public string Server { get; set; } = "";

    /// <summary>What was learned at the first start.</summary>
    public Baseline? Baseline { get; set; }

    /// <summary>Remarks on the application while Redis was healthy.</summary>
    public List<string> Remarks { get; } = [];

    public List<ScenarioResult> Results { get; } = [];

    /// <summary>Why the remaining scenarios could not be run; null if all were.</summary>
    public string? Error { get; set; }

    public int ExitCode => Error is not null ? NotRun : Count(Verdict.Failed) > 0 ? Failed : Count(Verdict.NotJudged) > 0 ? NotRun : Passed;

    public string Totals => $"{Count(Verdict.Passed)} passed, {Count(Verdict.Failed)} failed"
        + (Count(Verdict.NotJudged) is > 0 and var count ? $", {count} not judged" : "");

    /// <summary>One line for each kind of activity that was learned.</summary>
    public IEnumerable<string> Learned => (Baseline?.Expectations ?? []).GroupBy(one => one.Kind, one => one.Name)
        .Select(names => $"{GetVerb(names.Key)} {string.Join(", ", names)}");

    public static string Label(Verdict verdict) => verdict switch
    {
        Verdict.Passed => "PASS",
        Verdict.Failed => "FAIL",
        _ => "NOT JUDGED",
    };

    public int Count(Verdict verdict) => Results.Count(result => result.Verdict == verdict);

    private static string GetVerb(ActivityKind kind) => kind switch
    {
        ActivityKind.Subscription => "subscribes to",
        ActivityKind.BlockingRead => "waits in",
        _ => "steadily sends",
    };
}
