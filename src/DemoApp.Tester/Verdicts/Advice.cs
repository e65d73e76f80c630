using DemoApp.Tester.Clients;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>Chooses the advice for the cause that was observed. It gives none where the wire shows no cause.</summary>
internal sealed class Advice(Observation seen)
{
    /// <summary>A request that ends sooner has failed for another reason than a timeout.</summary>
    private static readonly TimeSpan MinTimeout = TimeSpan.FromMilliseconds(200);

    private readonly Framework? framework = Framework.Find(seen.Baseline);

    private ClientLibrary Library => seen.Library;

    private bool AreConnectionsDead => seen.Had(ProxyMode.DeadConnections);

    private bool WasUnreachable => AreConnectionsDead || seen.Had(ProxyMode.Refusing) || seen.Had(ProxyMode.Silent);

    /// <summary>Whether nothing reached Redis in the first second after its return.</summary>
    private bool ReconnectedLate => WasUnreachable && !seen.Exchanges.Any(exchange => exchange.IsForwarded
        && exchange.SentAt >= seen.ReturnedAt && exchange.SentAt < seen.ReturnedAt + Expectation.MinStreak);

    public string? ForExit() => seen.Scenario.StartsApplication
        ? Use(Library.ColdStart) ?? "Retry the first connection, or connect when Redis is first needed." : null;

    public string? ForLongWait()
    {
        if (!WasUnreachable)
        {
            return null;
        }
        if (!WaitedDuringTheFault())
        {
            return ReconnectedLate ? ForReconnect() : null;
        }
        if (FindTimeout() is { } timeout)
        {
            return $"A timeout acts already: one request ended after {Wording.Format(timeout)}. "
                + "Look for requests that queue behind each other, or call Redis several times.";
        }
        if (framework is not null)
        {
            return framework.Advise(framework.Timeout);
        }
        return Guard(AreConnectionsDead ? Library.DeadConnections : Library.Timeout);
    }

    public string? ForLateReturn(Recovery late)
    {
        // One command's error often keeps the application from sending the others.
        var errors = seen.Baseline.Expectations.OrderBy(expected => expected != late.Expectation).Select(seen.FindError);
        if (errors.FirstOrDefault(failed => failed is not null) is { ErrorCode: var code })
        {
            return ForError(code);
        }
        if (seen.Scenario.NeedsSecondCluster)
        {
            return framework is null ? ClientAdvice.ForFailover(Library) : null;
        }
        if (AreConnectionsDead)
        {
            return ForDeadConnection(late.Expectation?.Kind);
        }
        return late switch
        {
            _ when !WasUnreachable => null,
            _ when framework is not null => ForReconnect(),
            { Expectation.Kind: ActivityKind.Subscription, After: null } => "After a connection error, reconnect and subscribe again.",
            { Expectation.Kind: ActivityKind.Tracking, After: null } => "On each new connection, switch tracking on and empty the cache.",
            { Expectation.Kind: ActivityKind.BlockingRead } => ClientAdvice.ForLateRead,
            _ => ReconnectedLate ? ForReconnect() : null,
        };
    }

    private string? ForError(string? code) => code switch
    {
        "NOSCRIPT" => "On NOSCRIPT, send the script again.",
        "NOGROUP" => "On NOGROUP, create the group again, with XGROUP CREATE and MKSTREAM.",
        "READONLY" or "EXECABORT" when framework is null && seen.Had(ProxyMode.ReadOnly) =>
            Use(Library.ReadOnly) ?? "On READONLY, close the connection and open a new one.",
        _ => null,
    };

    private string? ForReconnect() => framework is null ? ClientAdvice.ForLateReturn(Library) : framework.Advise(framework.Reconnect);

    /// <param name="kind">Null for a URL.</param>
    private string? ForDeadConnection(ActivityKind? kind) => kind switch
    {
        _ when framework is not null => framework.Advise(kind is null ? framework.Timeout : framework.DeadConnections),
        ActivityKind.Subscription or ActivityKind.Tracking => Use(Library.Subscriber)
            ?? "A subscriber sends nothing, so no timeout fires. Send a PING with a timeout every second, and reconnect if it fails.",
        ActivityKind.BlockingRead => "Only a timeout detects a dead connection. Block for at most 2 s, and time out 1 s after that.",
        _ when HasReplacedConnections() => null,
        _ when Library.DeadConnections == Library.Timeout && FindTimeout() is not null =>
            "A timeout acts already, but the client keeps using a dead connection. Close the connection when a command times out.",
        _ => Guard(Library.DeadConnections),
    };

    private bool HasReplacedConnections()
    {
        var before = CountConnections(exchange => exchange.SentAt < seen.BeganAt && exchange.Activity.Kind == ActivityKind.Command);
        var after = CountConnections(exchange => exchange.SentAt >= seen.BeganAt && exchange.SentAt < seen.BeganAt + seen.BackWithin);
        return after >= Math.Max(1, before);

        int CountConnections(Func<Exchange, bool> isCounted) =>
            seen.Exchanges.Where(exchange => exchange.Succeeded && isCounted(exchange)).DistinctBy(exchange => exchange.Connection).Count();
    }

    /// <summary>A request that exceeded the limit only after the database's return was waiting for the client, not for Redis.</summary>
    private bool WaitedDuringTheFault() => seen.Requests is [] || seen.Requests.Any(
        request => request.GetWait(seen.Now) > seen.Options.MaxWait && request.StartedAt + seen.Options.MaxWait <= seen.FaultEndedAt);

    private string? Use(string? setting) => setting is null ? null : $"In {Library.Name}, use {setting}.";

    /// <summary>The client's timeouts would also cut off a blocking read, and in some clients an idle subscription.</summary>
    private string? Guard(string setting)
    {
        var expectations = seen.Baseline.Expectations;
        if (expectations.MaxBy(expected => expected.BlocksFor) is not { BlocksFor: { } timeout } read)
        {
            var subscribes = !Library.Multiplexes && expectations.Any(expected => expected.Kind == ActivityKind.Subscription);
            return subscribes ? $"{Use(setting)} Do not use that for the subscriber's connection." : Use(setting);
        }
        var isShared = seen.Exchanges.GroupBy(exchange => exchange.Connection)
            .Any(connection => connection.Any(read.Matches) && connection.Any(exchange => exchange.Activity.Kind == ActivityKind.Command));
        var others = isShared ? "Give the other commands a connection of their own, with a timeout."
            : "Give the other connections a timeout.";
        if (timeout == TimeSpan.MaxValue)
        {
            return $"{others} {read.Name} blocks without a limit, so its connection must have no timeout.";
        }
        return $"{others} {read.Name} blocks for {Wording.Format(timeout)}, so the timeout of its connection must be longer.";
    }

    /// <summary>Finds a request that gave up within the limit while Redis could not answer it.</summary>
    private TimeSpan? FindTimeout()
    {
        var from = seen.Modes.Where(step => step.Mode is ProxyMode.Silent or ProxyMode.DeadConnections).Min(step => (TimeSpan?)step.At);
        return seen.Requests
            .Where(request => request.StartedAt >= from && request.EndedAt < seen.FaultEndedAt)
            .Where(request => !request.Succeeded || !seen.Exchanges.Any(
                exchange => exchange.Succeeded && exchange.RepliedAt >= request.StartedAt && exchange.RepliedAt <= request.EndedAt))
            .Select(request => (TimeSpan?)request.GetWait(seen.Now))
            .FirstOrDefault(wait => wait >= MinTimeout && wait <= seen.Options.MaxWait);
    }
}
