using DemoApp.Tester.Clients;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.ReadBack;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Sentinel;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>Everything that was seen in one scenario. The rules need nothing else.</summary>
/// <param name="ReturnedAt">From when the application could use a database again.</param>
/// <param name="Exchanges">
/// In the order in which they were sent. They begin <see cref="LeadIn"/> before the fault, as the requests do.
/// </param>
internal sealed record Observation(
    Scenario Scenario, AppTestOptions Options, Baseline Baseline, TimeSpan BeganAt, TimeSpan ReturnedAt, TimeSpan Now,
    IReadOnlyList<Exchange> Exchanges, IReadOnlyList<RequestSample> Requests)
{
    public static readonly TimeSpan LeadIn = TimeSpan.FromSeconds(1);

    /// <summary>How long <see cref="LeadIn"/> lasted on this observation's clock. A stall makes it shorter in run time.</summary>
    public TimeSpan ActualLeadIn { get; init; } = LeadIn;

    /// <summary>The requests that had ended before the lead-in. A worker may only now take their jobs.</summary>
    public IReadOnlyList<RequestSample> EarlierRequests { get; init; } = [];

    /// <summary>The changes of the first address's mode, from the fault on.</summary>
    public IReadOnlyList<(TimeSpan At, ProxyMode Mode)> Modes { get; init; } = [];

    public ClientLibrary Library { get; init; } = ClientLibrary.Unknown;

    /// <summary>Whether the test has set its address without finding a value of the user's, whose options it would have kept.</summary>
    public bool MayHaveReplacedOptions { get; init; }

    /// <summary>The application's, if it has exited.</summary>
    public int? ExitCode { get; init; }

    /// <summary>The application's last lines, if it has exited.</summary>
    public string[] LastOutput { get; init; } = [];

    /// <summary>The exits of each <c>--worker</c> since the fault began.</summary>
    public IReadOnlyList<WorkerExit> WorkerExits { get; init; } = [];

    /// <summary>Null unless the Sentinels have changed the master.</summary>
    public Failover? Failover { get; init; }

    /// <summary>Whether one of the application's lasting processes has exited, while its command may still run.</summary>
    public bool HasLostProcess { get; init; }

    /// <summary>Whether the application has open connections to the first address, and all of them lead to a replica.</summary>
    public bool ReachesOnlyReplica { get; init; }

    /// <summary>When the requests were paused, so that the application could show its own work; null if they were not.</summary>
    public TimeSpan? PausedAt { get; init; }

    /// <summary>What the serving master had of the <see cref="OwedIds"/> at the scenario's end.</summary>
    public Reading Reading { get; init; } = Reading.None;

    /// <summary>When the test itself did not run. Only <see cref="StallRules"/> takes that into account.</summary>
    public Stalls Stalls { get; init; } = Stalls.None;

    /// <summary>From when no command is a request's; null without a pause.</summary>
    public TimeSpan? QuietFrom => PausedAt is null ? null : RequestPause.FindQuietStart(Requests, Options.MaxWait);

    public TimeSpan FaultEndedAt => Scenario.IsPermanent ? Now : ReturnedAt;

    /// <summary>A slow page gets its usual time on top, and an application that starts during the fault its startup time.</summary>
    public TimeSpan BackWithin =>
        Options.BackWithin + Baseline.Latency + (Scenario.StartsApplication ? Baseline.StartupTime : TimeSpan.Zero);

    /// <summary>After a lasting fault, a rare command may only find its old connection broken when it is first due.</summary>
    public TimeSpan GetLimit(Expectation expected) =>
        BackWithin + (expected.Allowance * (Scenario.IsPermanent ? 2 : 1)) + GetRestartTime(expected);

    public Observation WithoutStalls() => Stalls.RemoveFrom(this);

    public bool Had(ProxyMode mode) => Modes.Any(step => step.Mode == mode);

    /// <summary>The old master becomes the replica, so an application that reads from replicas is right to read there.</summary>
    public bool IsOnOldMaster(Exchange exchange) => exchange.Node == Failover?.OldNode
        && !(Baseline.ReadsFromReplica && exchange is { IsWrite: false, Activity: { IsLasting: false, Command: not "PUBLISH" } });

    /// <summary>Whether only the old master got the write, because its replica had left.</summary>
    public bool IsUnreplicated(Exchange write) => IsOnOldMaster(write) && write.SentAt > Failover!.ReplicaLeftAt;

    public List<RequestSample> GetRequests(UrlBaseline url) => [.. Requests.Where(request => request.Url == url.Url)];

    /// <summary>Whether all of the request's commands are in <see cref="Exchanges"/>.</summary>
    public bool Covers(RequestSample request) => request.StartedAt > BeganAt - ActualLeadIn;

    /// <summary>Whether it still waits for its response, and may yet get it in time.</summary>
    public bool IsUndecided(RequestSample request) => request.IsOpen && request.GetWait(Now) <= Options.MaxWait;

    /// <summary>Returns the error that the work still gets after the database's return, if any.</summary>
    public Exchange? FindError(Expectation expected)
    {
        var replies = Exchanges.Where(exchange => exchange.RepliedAt >= ReturnedAt && expected.Matches(exchange)).ToList();
        if (replies is [.., { Error: not null } last])
        {
            return last;
        }

        // A client may keep one connection to a replica while its others succeed, so the last reply alone does not tell.
        var refusal = replies.FindLast(reply => reply.ErrorCode is "READONLY" or "EXECABORT");
        if (refusal is null || replies[^1].SentAt - refusal.SentAt > expected.MaxPause)
        {
            return null;
        }
        var firstRefusal = replies.First(reply => reply.Connection == refusal.Connection && reply.Error is not null);
        var alternates = replies.Exists(reply => reply.Succeeded && reply.SentAt > firstRefusal.SentAt && reply.SentAt < refusal.SentAt);
        return alternates ? refusal : null;
    }

    private TimeSpan GetRestartTime(Expectation expected) => Baseline.DeclaredWorkers
        .Where(worker => worker.MayDo(expected) && WorkerExits.Any(exit => exit.Worker == worker.Number))
        .Select(worker => DeclaredWorker.RestartDelay + worker.StartTime).DefaultIfEmpty().Max();
}
