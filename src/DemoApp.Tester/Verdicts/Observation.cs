using DemoApp.Tester.Clients;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>Everything that was seen in one scenario, and the measurements that follow from it.</summary>
/// <param name="ReturnedAt">From when the application could use a database again.</param>
/// <param name="Exchanges">
/// In the order in which they were sent. They begin <see cref="LeadIn"/> before the fault, as the requests do.
/// </param>
internal sealed record Observation(
    Scenario Scenario, AppTestOptions Options, Baseline Baseline, TimeSpan BeganAt, TimeSpan ReturnedAt, TimeSpan Now,
    IReadOnlyList<Exchange> Exchanges, IReadOnlyList<RequestSample> Requests)
{
    public static readonly TimeSpan LeadIn = TimeSpan.FromSeconds(1);

    /// <summary>The watch outlasts a limit by this much, so that a near miss is reported with its time.</summary>
    private static readonly TimeSpan WatchMargin = Expectation.MinStreak + TimeSpan.FromSeconds(2);

    /// <summary>The changes of the first address's mode, from the fault on.</summary>
    public IReadOnlyList<(TimeSpan At, ProxyMode Mode)> Modes { get; init; } = [];

    public ClientLibrary Library { get; init; } = ClientLibrary.Unknown;

    /// <summary>The application's, if it has exited.</summary>
    public int? ExitCode { get; init; }

    /// <summary>Each URL and each learned activity, with the time until it worked again.</summary>
    public IReadOnlyList<Recovery> Recoveries => field ??=
    [
        .. Options.Requests.Urls.Select(url => new Recovery(url, null, FindServed(url) - ReturnedAt, BackWithin)),
        .. Baseline.Expectations.Select(one =>
            new Recovery(null, one, one.FindReturn(Exchanges, BeganAt, ReturnedAt, Now) - ReturnedAt, BackWithin + one.Allowance)),
    ];

    /// <summary>The time from the database's return until everything worked again; null if something does not.</summary>
    public TimeSpan? BackAfter => Recoveries.All(one => one.After is not null) ? Recoveries.Max(one => one.After) : null;

    /// <summary>The longest request, or without a URL the longest command. It is null if the wire does not show that.</summary>
    public TimeSpan? LongestWait => Options.Requests.Urls.Count > 0 ? LongestRequest?.GetWait(Now) : FindLongestCommand();

    /// <summary>A start is slow in any case, so its requests may take longer.</summary>
    public bool WaitedTooLong => LongestWait > Options.MaxWait && Scenario != Scenario.ColdStart;

    public RequestSample? LongestRequest => Requests.Where(request => !(request.EndedAt < BeganAt)).MaxBy(request => request.GetWait(Now));

    /// <summary>Whether watching for longer would not change the verdict.</summary>
    public bool IsComplete => ExitCode is not null || (BackAfter is not null && !IsUndecided) || Now - ReturnedAt >= MaxWatch;

    private TimeSpan BackWithin => Options.BackWithin + (Scenario == Scenario.ColdStart ? Baseline.StartupTime : default);

    private TimeSpan MaxWatch =>
        Recoveries.Select(one => one.Limit + (one.Expectation?.ConfirmationTime ?? default)).Append(Options.MaxWait).Max() + WatchMargin;

    /// <summary>A request from before the recovery is still waiting, and may yet exceed the limit.</summary>
    private bool IsUndecided =>
        Requests.Any(request => request.EndedAt is null && request.StartedAt < ReturnedAt + BackAfter
            && request.GetWait(Now) <= Options.MaxWait);

    /// <returns>The end of the first request of an unbroken run of successes that lasts until now; null if there is no such run.</returns>
    private TimeSpan? FindServed(string url)
    {
        var streak = Requests.Where(request => request.Url == url).Reverse()
            .SkipWhile(request => request.EndedAt is null && request.GetWait(Now) <= Options.MaxWait)
            .TakeWhile(request => request.IsServed && request.EndedAt >= ReturnedAt)
            .ToList();
        return streak.FindAll(request => request.StartedAt >= ReturnedAt) is [var newest, .., var oldest]
            && newest.StartedAt - oldest.StartedAt >= Expectation.MinStreak ? streak.Min(request => request.EndedAt) : null;
    }

    /// <summary>
    /// A silent connection shows its caller's wait only if the client closes it when it gives up, and has no queue of its own. Nobody waits
    /// for a worker that blocks for its jobs, or for a subscriber's handshake.
    /// </summary>
    private TimeSpan? FindLongestCommand()
    {
        var kinds = Baseline.Expectations.Select(one => one.Kind).ToHashSet();
        if (Library.Multiplexes || kinds.Contains(ActivityKind.BlockingRead))
        {
            return null;
        }
        var countsHandshakes = !kinds.Contains(ActivityKind.Subscription);
        return Exchanges
            .Where(one => one is { IsForwarded: false, IsEndedByClient: true } && (one.Activity.Kind == ActivityKind.Command
                || (countsHandshakes && one.Activity is { Kind: ActivityKind.Housekeeping, Command: not ("PING" or "ECHO") })))
            .Max(one => one.EndedAt - one.SentAt);
    }
}

/// <summary>How soon a URL or a learned activity worked again.</summary>
/// <param name="After">The time from the database's return; null if it did not work again.</param>
internal sealed record Recovery(string? Url, Expectation? Expectation, TimeSpan? After, TimeSpan Limit)
{
    public bool IsLate => !(After <= Limit);
}
