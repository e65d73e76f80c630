using DemoApp.Tester.Learning;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Wire;
using static DemoApp.Tester.Wording;

namespace DemoApp.Tester.Verdicts;

/// <summary>
/// Says what the wire shows of a failure's cause, then the behaviour that is needed, and last a proved setting if there is one.
/// Except for an exit, it gives no advice where the wire shows no cause.
/// </summary>
internal sealed class Advice(Observation seen)
{
    private const string Supervisor = "Many workers exit on a connection error by design, and rely on a supervisor. "
        + "Start the worker with --worker COMMAND, and the test restarts it.";

    /// <summary>A client with short retry delays may still need this long, because some check their timers once a second.</summary>
    private static readonly TimeSpan PromptReconnect = TimeSpan.FromSeconds(2);

    private readonly TimeSpan? timeout = new TimeoutRules(seen).Find();
    private readonly ProvedSettings settings = new(seen);

    private bool AreConnectionsDead => seen.Had(ProxyMode.DeadConnections);

    private bool WasUnreachable => AreConnectionsDead || seen.Had(ProxyMode.Refusing) || seen.Had(ProxyMode.Silent);

    private string HungSentinel => Say("The client must give up on a silent Sentinel quickly, and ask the next.", settings.HungSentinel);

    /// <summary>Node.js reports this only in its last output: as the line that throws, and as the heading of a second stack.</summary>
    private bool HasUnhandledErrorEvent => seen.LastOutput.Any(line => line.Contains(" 'error' event", StringComparison.Ordinal));

    public string ForExit()
    {
        if (HasUnhandledErrorEvent)
        {
            return "Node.js ends a process at an 'error' event without a listener. A Redis client emits one when its connection breaks.\n"
                + "Add a listener to each client before it connects, such as client.on(\"error\", console.error).";
        }
        if (seen.Baseline.Workers.Any() && seen.Options.Workers is [])
        {
            return Supervisor;
        }
        if (seen.Scenario.StartsApplication)
        {
            return Say("It must start without Redis, and connect later.", settings.ColdStart);
        }
        return "An error from Redis must not end the process. Catch it around each call, also in background tasks, and try again later.";
    }

    public string? ForWorker(Recovery late)
    {
        if (late.After is null && seen.HasLostProcess)
        {
            return $"One of the application's processes has exited. {Supervisor}";
        }
        if (HasStoppedFetching(late))
        {
            return "It has stopped fetching. After an error, a worker must fetch again on a new connection, or exit to be restarted.";
        }
        if (seen.Scenario.NeedsSecondCluster || seen.Failover is not null || !WasUnreachable || FindErrorCode(late) is not null)
        {
            return ForLateReturn(late);
        }
        if (AreConnectionsDead)
        {
            return ForDeadWorker(late);
        }
        if (late.After is null)
        {
            return "After a connection error, a worker must fetch again, or exit so that it is restarted.";
        }
        return ForReconnect() ?? "After a connection error, it must try again sooner.";
    }

    public string? ForLongWait()
    {
        if (!WasUnreachable && seen.Failover is null)
        {
            return null;
        }
        if (!WaitedDuringTheFault())
        {
            return ForReconnect();
        }
        if (timeout is { } known)
        {
            var advice = $"The application has a timeout already: it gave up on Redis after about {Format(known)}.\n"
                + "All calls and retries of one request together must fit into --max-wait.";
            return Say(advice, seen.Scenario.HangsSentinel ? HungSentinel : settings.TimeoutChecks);
        }
        var needed = "A call to Redis must time out sooner, and the request must handle that error.";
        if (seen.Baseline.Expectations.FirstOrDefault(expected => expected.BlocksFor >= Expectation.MinBlock) is { } read)
        {
            needed += $" Keep that short timeout off the connection that blocks in {read.Activity.Command}.";
        }
        return Say(needed, AreConnectionsDead ? settings.DeadConnection : settings.Timeout);
    }

    public string ForUnserved()
    {
        var advice = Say("When a call to Redis fails, the request must go on without Redis.", settings.Fallback);
        return seen.Scenario.StartsApplication ? Say("It must listen without waiting for its first connection to Redis.", advice) : advice;
    }

    public string ForReplica() => Say("The client must replace each connection that leads to a replica.", settings.ReadOnly);

    public string? ForLateReturn(Recovery late) => ForClient(late) ?? ForSkippedRedis();

    private string? ForClient(Recovery late)
    {
        if (FindErrorCode(late) is { } code)
        {
            return ForError(code);
        }
        // A client that knows its server to be a replica refuses writes by itself, so the wire shows no error.
        if (seen.ReachesOnlyReplica)
        {
            return ForReplica();
        }
        if (IsOnlyUnused(late))
        {
            return $"The URLs serve again. If that command need not come back, add --ignore '{late.Expectation!.Name}'.";
        }
        if (seen.Failover is not null)
        {
            return ForNewMaster();
        }
        if (seen.Scenario.NeedsSecondCluster)
        {
            return "When the first address of REDIS_URLS fails, the application must switch to the second.";
        }
        if (AreConnectionsDead)
        {
            return ForDeadConnection(late);
        }
        return late switch
        {
            _ when !WasUnreachable => null,
            { Expectation.Kind: ActivityKind.Subscription, After: null } => "After a connection error, reconnect and subscribe again.",
            { Expectation.Kind: ActivityKind.Tracking, After: null } => "On each new connection, switch tracking on and empty the cache.",
            _ => ForReconnect(),
        };
    }

    private static string Say(string behaviour, string? more) => more is null ? behaviour : $"{behaviour}\n{more}";

    /// <summary>While Redis can be reached, every attempt shows on the wire.</summary>
    private bool HasStoppedFetching(Recovery late) =>
        late.After is null && !WasUnreachable && seen.Failover is null && FindErrorCode(late) is not ("NOGROUP" or "NOSCRIPT")
        && !seen.Exchanges.Any(fetch => late.Expectation!.Matches(fetch) && (fetch.IsOpen || fetch.SentAt > seen.Now - seen.BackWithin));

    private string? ForSkippedRedis()
    {
        var (from, until) = (seen.ReturnedAt + PromptReconnect, seen.ReturnedAt + seen.BackWithin);
        var hasAnswered = seen.Requests.Any(request => request.Status is not null && request.StartedAt >= from && request.EndedAt < until);
        var hasAsked = seen.Exchanges.Any(
            exchange => exchange is { IsWork: true, IsFromWorker: false } && exchange.SentAt >= from && exchange.SentAt < until);
        return hasAnswered && !hasAsked
            ? "It answered requests without asking Redis. If a circuit breaker does that, it must try Redis again sooner." : null;
    }

    /// <summary>One command's error often keeps the application from sending the others.</summary>
    private string? FindErrorCode(Recovery late) => seen.Baseline.Expectations.OrderBy(expected => expected != late.Expectation)
        .Select(expected => seen.FindError(expected)?.ErrorCode).FirstOrDefault(code => code is not null);

    /// <summary>Whether a command is missing although the URLs and some of their other commands were back in time.</summary>
    private bool IsOnlyUnused(Recovery late)
    {
        if (late.Expectation is not { Kind: ActivityKind.Command, IsWorker: false } expected || seen.Exchanges.Any(
            exchange => expected.Matches(exchange) && exchange.SentAt >= seen.ReturnedAt && seen.IsOnOldMaster(exchange)))
        {
            return false;
        }
        var recoveries = new RecoveryStatus(seen).Recoveries;
        return !recoveries.Any(recovery => recovery is { Url: not null, IsLate: true })
            && recoveries.Any(recovery => recovery is { Expectation.IsPrompted: true, IsLate: false });
    }

    private string? ForError(string code) => code switch
    {
        "NOSCRIPT" => "On NOSCRIPT, send the script again.",
        "NOGROUP" => "On NOGROUP, create the group again, with XGROUP CREATE and MKSTREAM.",
        "READONLY" or "EXECABORT" when seen.Had(ProxyMode.ReadOnly) => ForReplica(),
        _ => null,
    };

    private string? ForReconnect()
    {
        var first = seen.Exchanges.FirstOrDefault(exchange => exchange.IsForwarded && exchange.SentAt >= seen.ReturnedAt);
        if (first is null)
        {
            return "Nothing has reached Redis since its return. The client must keep reconnecting, at least once a second.";
        }
        var delay = first.SentAt - seen.ReturnedAt;
        return delay < PromptReconnect ? null
            : Say($"Nothing reached Redis for {Format(delay)} after its return. The client must reconnect sooner.", settings.Reconnect);
    }

    private string ForNewMaster() => seen switch
    {
        { Scenario.IsSwitchover: true } => Say("The client must leave a living master at +switch-master.", settings.Switchover),
        { Scenario.HangsSentinel: true } => HungSentinel,
        _ when seen.Had(ProxyMode.Hung) =>
            Say("The client must leave a silent master, and ask the Sentinels again.", settings.HungMaster),
        _ => "After a connection error, ask the Sentinels for the master again, at least once a second.",
    };

    private string? ForDeadConnection(Recovery late)
    {
        if (late.Expectation is { Activity.IsLasting: true })
        {
            return Say("A subscriber must send a PING every second, and reconnect if no reply comes.", settings.DeadSubscriber);
        }
        if (HasReplacedConnections())
        {
            return null;
        }
        return Say("When a call times out, the client must close that connection and reconnect at once.", settings.DeadConnection);
    }

    private string ForDeadWorker(Recovery late)
    {
        if (settings.FrameworkWithoutDeadWorker is { } framework)
        {
            return $"No setting of {framework} is known that makes its worker notice a dead connection in time.\n"
                + "To accept that, leave dead-connections out of --scenario.";
        }
        var needed = late.Expectation!.BlocksFor > seen.BackWithin / 2
            ? "To notice a dead connection in time, a worker must block for at most 2 s, and reconnect if the reply is 1 s overdue."
            : "To notice a dead connection in time, a worker must reconnect as soon as a reply is 1 s overdue.";
        return Say(needed, settings.DeadWorker);
    }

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
}
