using DemoApp.Tester.Learning;
using DemoApp.Tester.Processes;

namespace DemoApp.Tester.Verdicts;

internal enum Verdict
{
    Passed,
    Failed,

    /// <summary>Nothing failed, but there is a doubt that the application survives the scenario.</summary>
    NotJudged,
}

/// <summary>How soon a URL or learned work was back.</summary>
/// <param name="After">The time from the database's return; null if it is not back.</param>
internal sealed record Recovery(UrlBaseline? Url, Expectation? Expectation, TimeSpan? After, TimeSpan Limit)
{
    public bool IsLate => After is null || After > Limit;
}

/// <summary>The verdict on one scenario.</summary>
/// <param name="Seen">Null if the scenario was not played.</param>
internal sealed record ScenarioResult(Scenario Scenario, Observation? Seen)
{
    /// <summary>What was measured, in one line.</summary>
    public string Summary { get; init; } = "not played";

    public IReadOnlyList<Recovery> Recoveries { get; init; } = [];

    /// <summary>Each limit that the application missed, with advice.</summary>
    public IReadOnlyList<string> Failures { get; init; } = [];

    /// <summary>Lines that explain the failures, such as a check's output. Only a remark can stand below another verdict.</summary>
    public IReadOnlyList<string> FailureNotes { get => Failures is [] ? [] : field; init; } = [];

    /// <summary>All else that was observed.</summary>
    public IReadOnlyList<Remark> Remarks { get; init; } = [];

    public IReadOnlyList<Doubt> Doubts => [.. Remarks.OfType<Doubt>()];

    public IReadOnlyList<Cost> Costs => [.. Remarks.OfType<Cost>()];

    /// <summary>The commands behind a worker's failure, for <c>--verbose</c> and the reports.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>Quotes the last lines of an application that has exited.</summary>
    public string[] LastOutput => OutputTail.Quote("The command's", Seen?.LastOutput ?? []);

    /// <summary>Whether the verdict says nothing about how long a caller waited.</summary>
    public bool IsWaitUnmeasured { get; init; }

    /// <summary>For how long the test's own process did not run; zero if that was too short to matter.</summary>
    public TimeSpan Stalled { get; init; }

    /// <summary>Whether one of <see cref="Doubts"/> is a missed limit that a stall can account for.</summary>
    public bool IsUnjudgedForStall { get; init; }

    public Verdict Verdict => this switch
    {
        { Failures: [_, ..] } => Verdict.Failed,
        { Doubts: [_, ..] } => Verdict.NotJudged,
        _ => Verdict.Passed,
    };

    public TimeSpan Duration => Seen is null ? TimeSpan.Zero : Seen.Now - Seen.BeganAt;
}
