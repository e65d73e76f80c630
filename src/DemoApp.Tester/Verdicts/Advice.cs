using DemoApp.Tester.Clients;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>Chooses the advice that fits what was seen. It gives none where no setting is known to help.</summary>
internal sealed class Advice(Observation seen)
{
    /// <summary>A request that ends sooner has failed for another reason than a timeout.</summary>
    private static readonly TimeSpan MinTimeout = TimeSpan.FromMilliseconds(200);

    private readonly Framework? framework = Framework.Find(seen.Baseline);
    private readonly Expectation? blockingRead = seen.Baseline.Expectations.Where(one => one.BlocksFor is not null)
        .MaxBy(one => one.BlocksFor);

    private ClientLibrary Library => seen.Library;

    private bool AreConnectionsDead => seen.Scenario == Scenario.DeadConnections;

    /// <summary>Returns the last exchange of that activity since the database's return, if it got an error.</summary>
    public static Exchange? FindError(Observation seen, Expectation expected) =>
        seen.Exchanges.Where(one => one.RepliedAt >= seen.ReturnedAt && expected.Matches(one)).TakeLast(1)
            .FirstOrDefault(last => last.Error is not null);

    public string ForExit() => seen.Scenario != Scenario.ColdStart ? "Handle the errors of its Redis client."
        : Use(Library.ColdStart) ?? "Retry the first connection, or connect when Redis is first needed.";

    public string? ForLongWait()
    {
        if (FindTimeout() is { } timeout)
        {
            return $"A timeout acts already: one request ended after {ScenarioResult.Format(timeout)}. "
                + "So requests queue behind each other, or call Redis several times. Stop calling it after the first failure.";
        }
        return framework is not null ? framework.Advise(framework.Timeout)
            : Guard(AreConnectionsDead ? ClientAdvice.ForDeadConnections(Library) : ClientAdvice.ForLongWait(Library));
    }

    /// <param name="expected">Null for a URL.</param>
    public string? ForLateReturn(Expectation? expected)
    {
        // One command's error often keeps the application from sending the others.
        var error = seen.Baseline.Expectations.OrderBy(one => one != expected)
            .Select(one => FindError(seen, one)?.ErrorCode).FirstOrDefault(code => code is not null);
        return error switch
        {
            "NOSCRIPT" => "On NOSCRIPT, send the script again.",
            _ when framework is not null => framework.Advise(
                seen.Scenario == Scenario.Failover || error is not null ? null
                : !AreConnectionsDead ? framework.Reconnect
                : expected is null ? framework.Timeout : framework.DeadConnections),
            "READONLY" or "EXECABORT" => Use(Library.ReadOnly) ?? "On READONLY, close the connection and open a new one.",
            _ when seen.Scenario == Scenario.Failover => ClientAdvice.ForFailover(Library),
            _ => AreConnectionsDead ? ForDeadConnection(expected?.Kind) : ForReconnect(expected),
        };
    }

    private string ForDeadConnection(ActivityKind? kind) => kind switch
    {
        ActivityKind.Subscription => Use(Library.Subscriber)
            ?? "A subscriber sends nothing, so no timeout fires. Send a PING with a timeout every second, and reconnect if it fails.",
        ActivityKind.BlockingRead => "Only a timeout detects a dead connection. Block for at most 2 s, and time out 1 s after that.",
        _ when CountConnections(one => one.SentAt >= seen.BeganAt && one.SentAt < seen.BeganAt + seen.Options.BackWithin)
            >= Math.Max(1, CountConnections(one => one.SentAt < seen.BeganAt && one.Activity.Kind == ActivityKind.Command)) =>
            "Its client has replaced the dead connections, so check how the application handles the error.",
        _ when Library.DeadConnections == Library.Timeout && FindTimeout() is not null =>
            "A timeout acts already, but the client keeps using a dead connection. Close the connection when a command times out.",
        _ => Guard(ClientAdvice.ForDeadConnections(Library)),
    };

    private string ForReconnect(Expectation? expected)
    {
        var isMissing = seen.Recoveries.Any(one => one.Expectation == expected && one.After is null);
        var first = seen.Exchanges.FirstOrDefault(one => one.Succeeded && one.SentAt >= seen.ReturnedAt);
        return expected?.Kind switch
        {
            ActivityKind.Subscription when isMissing => "After a connection error, reconnect at once and subscribe again.",
            ActivityKind.BlockingRead => "After an error, send the read again within a second.",
            _ when first?.SentAt - seen.ReturnedAt < Expectation.MinStreak =>
                "Its client reconnected at once, so check how the application handles the error.",
            _ => ClientAdvice.ForLateReturn(Library),
        };
    }

    private int CountConnections(Func<Exchange, bool> isCounted) =>
        seen.Exchanges.Where(one => one.Succeeded && isCounted(one)).DistinctBy(one => one.Connection).Count();

    private string? Use(string? setting) => setting is null ? null : $"In {Library.Name}, use {setting}.";

    /// <summary>The client's timeouts would also cut off a blocking read, and in some clients an idle subscription.</summary>
    private string Guard(string advice)
    {
        if (blockingRead is not { BlocksFor: { } timeout })
        {
            var subscribes = !Library.Multiplexes && seen.Baseline.Expectations.Any(one => one.Kind == ActivityKind.Subscription);
            return subscribes ? $"{advice} Do not use that for the subscriber's connection." : advice;
        }
        var isShared = seen.Exchanges.GroupBy(one => one.Connection)
            .Any(all => all.Any(blockingRead.Matches) && all.Any(one => one.Activity.Kind == ActivityKind.Command));
        var limit = timeout == TimeSpan.MaxValue ? "without a limit, so its connection must have no timeout"
            : $"for {ScenarioResult.Format(timeout)}, so the timeout of its connection must be longer";
        return (isShared ? "Give the other commands a connection of their own, with a timeout." : "Give the other connections a timeout.")
            + $" {blockingRead.Name} blocks {limit}.";
    }

    /// <summary>Finds a request that gave up within the limit while Redis could not answer it.</summary>
    private TimeSpan? FindTimeout()
    {
        var from = AreConnectionsDead ? seen.BeganAt
            : seen.Modes.Where(step => step.Mode == ProxyMode.Silent).Min(step => (TimeSpan?)step.At);
        return seen.Requests
            .Where(request => request.StartedAt >= from && request.EndedAt < (seen.Scenario.IsPermanent ? seen.Now : seen.ReturnedAt))
            .Where(request => request.Error is not null || !seen.Exchanges.Any(
                one => one.Succeeded && one.RepliedAt >= request.StartedAt && one.RepliedAt <= request.EndedAt))
            .Select(request => (TimeSpan?)request.GetWait(seen.Now))
            .FirstOrDefault(wait => wait >= MinTimeout && wait <= seen.Options.MaxWait);
    }
}
