using DemoApp.Tester.Clients;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for how long a caller has waited.</summary>
internal sealed class WaitRules(Observation seen)
{
    /// <summary>A client that is waiting for a reply closes its connection this soon after the proxy hangs up.</summary>
    private static readonly TimeSpan MaxReaction = TimeSpan.FromMilliseconds(300);

    public RequestSample? LongestRequest { get; } =
        seen.Requests.Where(request => request.LastedUntil(seen.BeganAt)).MaxBy(request => request.GetWait(seen.Now));

    /// <summary>The longest request, or without a URL the longest command. It is null if the wire does not show that.</summary>
    public TimeSpan? Longest =>
        ShowsOnWire(seen.Options, seen.Baseline, seen.Library) ? FindLongestCommand() : LongestRequest?.GetWait(seen.Now);

    /// <summary>A start is slow in any case, so its requests may take longer.</summary>
    public bool IsTooLong => Longest > seen.Options.MaxWait && !seen.Scenario.StartsApplication;

    /// <summary>Whether the limit applies, but could not be checked. An application that has exited fails in any case.</summary>
    public bool IsUnmeasured => Longest is null && !seen.Scenario.StartsApplication && seen.ExitCode is null;

    /// <summary>Hanging up just after the limit shows whether a client still waits, or has timed out and sleeps.</summary>
    /// <returns>Null if the waits are not measured on the wire.</returns>
    public static TimeSpan? FindHangUpDelay(AppTestOptions options, Baseline baseline, ClientLibrary library) =>
        ShowsOnWire(options, baseline, library) ? options.MaxWait + TimeSpan.FromMilliseconds(100) : null;

    public string Describe()
    {
        if (Longest is not { } wait)
        {
            return "unknown";
        }
        var wasCutShort = wait > seen.Options.MaxWait && LongestRequest is null or { IsOpen: true };
        return Wording.Format(wait) + (wasCutShort ? "+" : "");
    }

    /// <summary>A client with a queue hides its callers' waits, and nobody waits for a worker that blocks for its jobs.</summary>
    private static bool ShowsOnWire(AppTestOptions options, Baseline baseline, ClientLibrary library) =>
        options.Requests.Urls is [] && !library.Multiplexes
        && baseline.Expectations.All(expected => expected.BlocksFor is null) && baseline.Unlearned.All(work => work.BlocksFor is null);

    /// <summary>A silent connection shows its caller's wait if the client closes it when it gives up.</summary>
    private TimeSpan? FindLongestCommand()
    {
        var connections = seen.Exchanges.Where(exchange => exchange is { IsForwarded: false, IsEndedByClient: true } && HasCaller(exchange))
            .GroupBy(exchange => exchange.Connection).ToList();
        var longest = connections.Where(WaitedUntilItClosed).Max(commands => commands.First().EndedAt - commands.First().SentAt);
        var areAllKnown = connections.TrueForAll(WaitedUntilItClosed);
        return areAllKnown || longest > seen.Options.MaxWait ? longest : null;
    }

    /// <summary>A client that sent more later, or did not notice the hang-up, had stopped waiting at some unknown time.</summary>
    private static bool WaitedUntilItClosed(IEnumerable<Exchange> commands)
    {
        var (first, last) = (commands.First(), commands.Last());
        var wasAsleep = first.HungUpAt is { } hungUpAt && first.EndedAt - hungUpAt > MaxReaction;
        return !wasAsleep && last.SentAt - first.SentAt <= Rhythm.Burst;
    }

    /// <summary>Nobody waits for a health check, or for a subscriber's handshake.</summary>
    private bool HasCaller(Exchange exchange)
    {
        if (exchange.IsWork)
        {
            return exchange.Activity.Kind == ActivityKind.Command;
        }
        return exchange.Activity.Command is not ("PING" or "ECHO")
            && seen.Baseline.Expectations.All(expected => expected.Kind != ActivityKind.Subscription);
    }
}
