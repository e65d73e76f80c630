using DemoApp.Tester.Learning;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Output;

/// <summary>The outcome of <c>demoapp test</c>, from which the terminal's text, the JUnit file and the HTML report are made.</summary>
internal sealed class TestReport(AppTestOptions options, DateTimeOffset startedAt)
{
    public const int Passed = 0, Failed = 1, NotRun = 2;
    private const int NamesPerLine = 4;

    public AppTestOptions Options => options;

    public DateTimeOffset StartedAt => startedAt;

    public string Server { get; set; } = "";

    /// <summary>The lines about the address variables of the command, at 0, and of each worker, at its number.</summary>
    public SortedDictionary<int, string[]> Variables { get; } = [];

    /// <summary>What was learned at the first start.</summary>
    public Baseline? Baseline { get; set; }

    /// <summary>The remarks from the time when Redis was healthy. A doubt belongs to a scenario, whose verdict it decides.</summary>
    public List<Cost> Costs { get; } = [];

    public List<ScenarioResult> Results { get; } = [];

    /// <summary>Why the remaining scenarios could not be run; null if all were.</summary>
    public string? Error { get; set; }

    public int ExitCode => this switch
    {
        { Error: not null } => NotRun,
        _ when Count(Verdict.Failed) > 0 => Failed,
        _ when Count(Verdict.NotJudged) > 0 => NotRun,
        _ => Passed,
    };

    public string Totals => $"{Count(Verdict.Passed)} passed, {Count(Verdict.Failed)} failed"
        + (Count(Verdict.NotJudged) is > 0 and var count ? $", {count} not judged" : "");

    /// <summary>
    /// Names the scenarios whose verdict does not cover the default limit on waits; null if there are none. With <c>--max-wait</c>, each
    /// of them says so itself.
    /// </summary>
    public string? UnjudgedWaits
    {
        get
        {
            var names = Results.Where(result => result.IsWaitUnmeasured).Select(result => result.Scenario.Name).ToList();
            if (names is [] || options.IsMaxWaitGiven)
            {
                return null;
            }
            var where = names.Count == Results.Count ? "" : $" in {Wording.Join(names, NamesPerLine)}";
            return $"Waits were not judged{where}. Add a --url to measure them.";
        }
    }

    /// <summary>Whether the terminal leaves out lists of commands, which for a queue library are long and not the user's.</summary>
    public bool IsBrief => !options.IsVerbose && Baseline?.Workers.Any() is true;

    /// <summary>Lists the work that no verdict covers: what was too rare in the watch, and what recurred in the scenarios.</summary>
    public IEnumerable<string> NotJudged
    {
        get
        {
            var later = Results.Select(result => result.Seen).OfType<Observation>()
                .SelectMany(seen => seen.Baseline.FindUnlearned(seen.Exchanges)).GroupBy(exchange => exchange.Activity)
                .Where(work => new Rhythm(work).Rounds.Count > 1).Select(work => work.Key);
            var activities = later.Union(Baseline?.Unlearned.Select(exchange => exchange.Activity) ?? []);
            var names = activities.GroupBy(activity => activity.Command).Select(Describe).ToList();
            var lines = names.Chunk(NamesPerLine).Select(line => $"  {string.Join(", ", line)}");
            return names is [] ? [] : lines.Prepend("These commands were too rare to be checked. If they recur, raise --learn:");
        }
    }

    public static string Label(Verdict verdict) => verdict switch
    {
        Verdict.Passed => "PASS",
        Verdict.Failed => "FAIL",
        _ => "NOT JUDGED",
    };

    public int Count(Verdict verdict) => Results.Count(result => result.Verdict == verdict);

    /// <summary>Returns what was learned, in short lines.</summary>
    public IEnumerable<string> DescribeLearned(bool isBrief = false)
    {
        var baseline = Baseline ?? new([], []);
        var others = baseline.Expectations.Where(expected => !expected.IsWorker && expected.Kind != ActivityKind.Delivery).ToList();
        var lists = others.GroupBy(expected => GetVerb(expected.Kind), expected => expected.Name)
            .SelectMany(names => names.Distinct().Chunk(NamesPerLine).Select(line => $"{names.Key} {string.Join(", ", line)}"));
        if (isBrief && others.Count > NamesPerLine)
        {
            lists = [$"sends {others.Count} other commands, which must also work again (--verbose lists them)"];
        }
        var starts = baseline.DeclaredWorkers.Select(worker => $"needs {Wording.Format(worker.StartTime)} to start worker {worker.Number}");
        return [.. baseline.Urls.Select(Describe), .. starts, .. baseline.Workers.Select(Describe).Distinct(), .. lists];
    }

    private static string Describe(Expectation worker)
    {
        if (worker.Readers is { Count: > 1, WaitAtOnce: true })
        {
            return $"has {worker.Readers.Count} workers that wait in {worker.Name}";
        }
        var connections = worker.Readers.Count > 1 ? $", on {worker.Readers.Count} connections" : "";
        return worker.Blocks
            ? $"has a worker that waits in {worker.Name}{connections}"
            : $"has a worker that polls with {worker.Name}, at most {Wording.Format(worker.Interval)} apart{connections}";
    }

    private static string Describe(IGrouping<string, Activity> command) =>
        command.Count() == 1 ? $"{command.First()}" : $"{command.First()} and {Wording.Count(command.Count() - 1, "other key")}";

    private string Describe(UrlBaseline url) => $"answers {url.StatusText} at {url.Url}" + url switch
    {
        { WritesTokens: true, IsDelivered: true } => ", and writes each {id}, which comes back in a job or a message",
        { WritesTokens: true } => ", and writes each {id}",
        _ when options.Requests.HasToken(url.Url) => ", and does not write each {id}",
        _ => "",
    };

    private static string GetVerb(ActivityKind kind) => kind switch
    {
        ActivityKind.Subscription => "subscribes to",
        ActivityKind.Tracking => "has switched on",
        ActivityKind.BlockingRead => "waits in",
        _ => "steadily sends",
    };
}
