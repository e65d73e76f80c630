using DemoApp.Tester.Clients;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>Chooses the advice for the cause that was observed. It gives none where the wire shows no cause.</summary>
internal sealed class Advice(Observation seen)
{
    private const string Supervisor = "Many workers exit on a connection error by design, and rely on a supervisor to start them again. "
        + "To test with one, run the worker in a loop: sh -c 'while :; do WORKER; sleep 1; done'";

    private readonly TimeoutRules timeouts = new(seen);
    private readonly Framework? framework = Framework.Find(seen.Baseline);

    private ClientLibrary Library => seen.Library;

    private bool AreConnectionsDead => seen.Had(ProxyMode.DeadConnections);

    private bool WasUnreachable => AreConnectionsDead || seen.Had(ProxyMode.Refusing) || seen.Had(ProxyMode.Silent);

    /// <summary>Whether nothing reached Redis in the first second after its return.</summary>
    private bool ReconnectedLate => WasUnreachable && !seen.Exchanges.Any(exchange => exchange.IsForwarded
        && exchange.SentAt >= seen.ReturnedAt && exchange.SentAt < seen.ReturnedAt + Expectation.MinStreak);

    public string? ForExit()
    {
        if (seen.Baseline.Workers.Any())
        {
            return Supervisor;
        }
        return seen.Scenario.StartsApplication
            ? Use(Library.ColdStart) ?? "Retry the first connection, or connect when Redis is first needed." : null;
    }

    public string? ForWorker(Recovery late)
    {
        if (late.After is null && seen.HasLostProcess)
        {
            return $"One of the application's processes has exited. {Supervisor}";
        }
        if (seen.Scenario.NeedsSecondCluster || seen.Failover is not null || !WasUnreachable || FindErrorCode(late) is not null)
        {
            return ForLateReturn(late);
        }
        if (framework is not null)
        {
            // If the rest of the application reconnected at once, its retry delays are short already.
            return AreConnectionsDead || ReconnectedLate || late.After is not null ? ForLateReturn(late) : null;
        }
        var blocksFor = seen.Baseline.Workers.Max(worker => worker.BlocksFor);
        // A worker that came back has a timeout, and only a long block makes that late.
        if (AreConnectionsDead && (late.After is null || blocksFor > seen.BackWithin / 2))
        {
            return blocksFor >= Expectation.MinStreak ? ForDeadConnection(ActivityKind.BlockingRead)
                : "Only a timeout detects a dead connection. The worker's needs a read timeout, after which the worker reconnects.";
        }
        return late.After is null ? "Its loop has ended, hangs or sleeps. It must go on after a connection error, or exit and be restarted."
            : "Shorten the delay with which it retries after a connection error.";
    }

    public string? ForLongWait()
    {
        if (seen.Failover is not null)
        {
            return new FailoverAdvice(seen).ForLongWait();
        }
        if (!WasUnreachable)
        {
            return null;
        }
        if (!WaitedDuringTheFault())
        {
            return ReconnectedLate ? ForReconnect() : null;
        }
        if (timeouts.Explain() is { } explanation)
        {
            return explanation;
        }
        if (framework is not null)
        {
            return framework.Advise(framework.Timeout);
        }
        return $"{Guard(AreConnectionsDead ? Library.DeadConnections : Library.Timeout)} {timeouts.DescribeShorterTimeout()}".TrimEnd();
    }

    public string? ForLateReturn(Recovery late)
    {
        if (FindErrorCode(late) is { } code)
        {
            return ForError(code);
        }
        if (seen.Failover is not null)
        {
            return new FailoverAdvice(seen).ForLateReturn();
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

    /// <summary>One command's error often keeps the application from sending the others.</summary>
    private string? FindErrorCode(Recovery late) => seen.Baseline.Expectations.OrderBy(expected => expected != late.Expectation)
        .Select(expected => seen.FindError(expected)?.ErrorCode).FirstOrDefault(code => code is not null);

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
        _ when Library.DeadConnections == Library.Timeout && timeouts.HasTimeout =>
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
        if (expectations.MaxBy(expected => expected.BlocksFor) is not { BlocksFor: { } timeout } read || timeout < Expectation.MinBlock)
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
}
