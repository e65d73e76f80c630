using DemoApp.Tester.Proxy;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Output;

/// <summary>A rectangle in a row. Its position and size are percentages of the row.</summary>
internal sealed record ChartMark(string Class, double X, double Width, double Height = 100, string? Label = null);

/// <param name="Limit">The height of the line for <c>--max-wait</c>; null if the row has none.</param>
internal sealed record ChartRow(string Name, string Outcome, bool IsLate, IReadOnlyList<ChartMark> Marks, double? Limit = null);

/// <summary>Lays out one scenario on a time axis: the address's modes, each URL's requests, and each learned activity.</summary>
internal sealed class ScenarioChart(Observation seen)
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
            var before = seen.Scenario == Scenario.ColdStart ? ProxyMode.Refusing : ProxyMode.Serving;
            var steps = seen.Modes.Prepend((At: from, Mode: before)).ToList();
            steps = [.. steps.Where((step, index) => index == 0 || step.Mode != steps[index - 1].Mode)];
            return steps.Zip(steps.Skip(1).Select(step => step.At).Append(seen.Now), (step, end) =>
                new ChartMark(GetClass(step.Mode), X(step.At), X(end) - X(step.At), Label: GetLabel(step.Mode)));
        }
    }

    public IEnumerable<ChartRow> Rows => seen.Recoveries.Select(recovery =>
    {
        var outcome = recovery.After is { } after ? $"back after {ScenarioResult.Format(after)}" : "not back";
        if (recovery.Expectation is { } expected)
        {
            var name = expected.Kind == ActivityKind.Subscription ? $"{expected.Activity.Command} {expected.Name}" : expected.Name;
            return new ChartRow(name, outcome, recovery.IsLate, [.. seen.Exchanges.Where(expected.Matches).Select(ToMark).Distinct()]);
        }
        var requests = seen.Requests.Where(request => request.Url == recovery.Url).Select(ToMark).Distinct();
        return new($"{seen.Options.Requests.EffectiveMethod} {recovery.Url}", outcome, recovery.IsLate, [.. requests], 100 / FullWait);
    });

    /// <summary>The seconds since the fault began, at most about eight of them.</summary>
    public IEnumerable<(string Label, double X)> Ticks
    {
        get
        {
            var seconds = (int)(seen.Now - seen.BeganAt).TotalSeconds;
            var step = (seconds / 8) + 1;
            return Enumerable.Range(0, (seconds / step) + 1)
                .Select(i => ($"{i * step} s", X(seen.BeganAt + TimeSpan.FromSeconds(i * step))));
        }
    }

    private static string GetClass(ProxyMode mode) => mode switch
    {
        ProxyMode.Serving => "ok",
        ProxyMode.Refusing => "failed",
        ProxyMode.Silent or ProxyMode.DeadConnections => "waiting",
        _ => "degraded",
    };

    private static string GetLabel(ProxyMode mode) => mode switch
    {
        ProxyMode.DeadConnections => "Old connections are dead",
        ProxyMode.ReadOnly => "Old connections reach a replica",
        _ => $"{mode}",
    };

    private ChartMark ToMark(RequestSample request) => new(
        request.EndedAt is null ? "waiting" : request.IsServed ? "ok" : "failed", Column(request.StartedAt), 100.0 / Columns,
        Math.Round(Math.Clamp(100 * request.GetWait(seen.Now) / (FullWait * seen.Options.MaxWait), 15, 100)));

    private ChartMark ToMark(Exchange exchange)
    {
        var lasts = exchange.IsForwarded && exchange.Activity.Kind != ActivityKind.Command;
        var (start, end) = (Column(exchange.SentAt), Column(exchange.EndedAt ?? seen.Now));
        var state = exchange.Error is not null ? "failed" : exchange.Succeeded || lasts ? "ok" : "waiting";
        return new(state, start, Math.Max(end - start, 100.0 / Columns));
    }

    private double Column(TimeSpan at) => Math.Floor(X(at) * Columns / 100) * 100 / Columns;

    private double X(TimeSpan at) => Math.Clamp(100 * (at - from) / (seen.Now - from), 0, 100);
}
