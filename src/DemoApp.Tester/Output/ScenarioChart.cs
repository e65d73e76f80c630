using DemoApp.Tester.Learning;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Output;

/// <summary>A rectangle in a row. Its position and size are percentages of the row.</summary>
internal sealed record ChartMark(string Class, double X, double Width, double Height = 100, string? Label = null);

/// <param name="Limit">The height of the line for <c>--max-wait</c>; null if the row has none.</param>
internal sealed record ChartRow(string Name, string Outcome, bool IsLate, IReadOnlyList<ChartMark> Marks, double? Limit = null);

/// <summary>Lays out one scenario on a time axis: the address's modes, each URL's requests, and each learned activity.</summary>
internal sealed class ScenarioChart(Observation seen, IReadOnlyList<Recovery> recoveries)
{
    /// <summary>Marks are aligned to this many columns, so that a busy application does not make the file larger.</summary>
    private const int Columns = 200;

    /// <summary>A request's bar is full at this many times <c>--max-wait</c>.</summary>
    private const double FullWait = 1.5;

    private readonly TimeSpan from = seen.BeganAt - Observation.LeadIn;

    public IEnumerable<ChartMark> Modes
    {
        get
        {
            var before = seen.Scenario.StartsApplication ? ProxyMode.Refusing : ProxyMode.Serving;
            var steps = seen.Modes.Prepend((At: from, Mode: before)).ToList();
            steps = [.. steps.Where((step, index) => index == 0 || step.Mode != steps[index - 1].Mode)];
            List<(TimeSpan At, string Class, string Label)> phases =
                [.. steps.Select(step => (step.At, GetClass(step.Mode), GetLabel(step.Mode)))];
            if (seen.Failover is { } failover)
            {
                phases.Add((failover.SwitchedAt, "ok", "New master"));
            }
            return phases.Zip(phases.Skip(1).Select(phase => phase.At).Append(seen.Now), (phase, end) =>
                new ChartMark(phase.Class, X(phase.At), X(end) - X(phase.At), Label: phase.Label));
        }
    }

    public IEnumerable<ChartRow> Rows => recoveries.Select(recovery =>
    {
        var outcome = recovery.After is { } after ? $"back after {Wording.Format(after)}" : "not back";
        if (recovery.Expectation is { } expected)
        {
            var name = expected.Kind == ActivityKind.Subscription ? $"{expected.Activity.Command} {expected.Name}" : expected.Name;
            if (expected.Activity.Worker > 0)
            {
                name = $"worker {expected.Activity.Worker}: {name}";
            }
            return new ChartRow(name, outcome, recovery.IsLate, [.. seen.Exchanges.Where(expected.Matches).Select(ToMark).Distinct()]);
        }
        var url = recovery.Url!;
        var requests = seen.GetRequests(url).Select(request => ToMark(request, url)).Distinct();
        return new($"{seen.Options.Requests.EffectiveMethod} {url.Url}", outcome, recovery.IsLate, [.. requests], 100 / FullWait);
    });

    /// <summary>The seconds since the fault began, at most about eight of them.</summary>
    public IEnumerable<(string Label, double X)> Ticks
    {
        get
        {
            // A label at the very end would be cut off.
            var seconds = (int)(0.95 * (seen.Now - seen.BeganAt).TotalSeconds);
            var step = (seconds / 8) + 1;
            return Enumerable.Range(0, (seconds / step) + 1)
                .Select(i => ($"{i * step} s", X(seen.BeganAt + TimeSpan.FromSeconds(i * step))));
        }
    }

    private static string GetClass(ProxyMode mode) => mode switch
    {
        ProxyMode.Serving => "ok",
        ProxyMode.Refusing => "failed",
        ProxyMode.Silent or ProxyMode.DeadConnections or ProxyMode.Hung => "waiting",
        _ => "degraded",
    };

    private static string GetClass(bool works, bool hasFailed) => (works, hasFailed) switch
    {
        (true, _) => "ok",
        (_, true) => "failed",
        _ => "waiting",
    };

    private static string GetLabel(ProxyMode mode) => mode switch
    {
        ProxyMode.DeadConnections => "Old connections are dead",
        ProxyMode.ReadOnly => "Old connections reach a replica",
        ProxyMode.OutOfMemory => "Out of memory",
        _ => $"{mode}",
    };

    private ChartMark ToMark(RequestSample request, UrlBaseline url) => new(
        GetClass(url.IsServed(request), hasFailed: !request.IsOpen), Column(request.StartedAt), 100.0 / Columns,
        Math.Round(Math.Clamp(100 * request.GetWait(seen.Now) / (FullWait * seen.Options.MaxWait), 15, 100)));

    private ChartMark ToMark(Exchange exchange)
    {
        var lasts = exchange.IsForwarded && (exchange.Activity.IsLasting || exchange.BlocksFor is not null);
        var (start, end) = (Column(exchange.SentAt), Column(exchange.EndedAt ?? seen.Now));
        var hasFailed = exchange.Error is not null || (seen.IsOnOldMaster(exchange) && exchange.RepliedAt > seen.ReturnedAt);
        var state = GetClass(!hasFailed && (exchange.Succeeded || lasts), hasFailed);
        return new(state, start, Math.Max(end - start, 100.0 / Columns));
    }

    private double Column(TimeSpan at) => Math.Floor(X(at) * Columns / 100) * 100 / Columns;

    private double X(TimeSpan at) => Math.Clamp(100 * (at - from) / (seen.Now - from), 0, 100);
}
