using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Storage;

/// <summary>Decides which shares belong to a run, which replica saves its report, and when that report is complete. It is pure.</summary>
internal sealed class SharedRun
{
    /// <summary>The replicas usually see a failure begin within this time of each other.</summary>
    private static readonly TimeSpan SameBeginning = TimeSpan.FromSeconds(3);

    /// <summary>A report ends after this time, whatever the other replicas do.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(25);

    private readonly ReplicaRecord self;
    private readonly RunShare own;
    private readonly DateTimeOffset now;

    /// <summary>The other replicas that ran during the run. One that has not seen it has no share.</summary>
    private readonly (ReplicaRecord Replica, RunShare? Share)[] peers;

    public SharedRun(ReplicaRecord self, RunShare own, IReadOnlyList<ReplicaRecord> others, DateTimeOffset now)
    {
        (this.self, this.own, this.now) = (self, own, now);
        var present = others.Where(other => other.StartedAt < (own.EndedAt ?? now) && other.IsAliveAt(own.BeganAt));
        peers = [.. present.Select(other => (other, FindShare(other)))];
    }

    public bool IsAlone => peers.Length == 0;

    /// <summary>An id begins with its time, so this is the id of the replica that saw the run first.</summary>
    public string Id => Shares.Select(share => share.Id).Min(StringComparer.Ordinal)!;

    /// <summary>The oldest living replica saves the report, because it has seen the most of the run.</summary>
    public bool IsLeader => !peers.Any(peer => peer.Share is not null && peer.Replica.IsAliveAt(now) && IsOlder(peer.Replica));

    /// <summary>Whether the others have had time to announce the run, so that its id and its leader are agreed.</summary>
    public bool IsAgreed => IsAlone || now - own.BeganAt > SameBeginning * 2;

    /// <summary>Whether this replica is to end the report now.</summary>
    public bool ShouldEnd => (IsLeader && !peers.Any(peer => IsAwaited(peer.Replica, peer.Share))) || now - own.EndedAt > MaxWait;

    public DateTimeOffset? SavedByPeerAt => peers.Max(peer => peer.Share?.SavedAt);

    private RunShare[] Shares => [own, .. peers.Select(peer => peer.Share).OfType<RunShare>()];

    public Report Merge(Report report)
    {
        if (IsAlone)
        {
            return report;
        }

        var incomplete = peers.Count(peer => peer.Share?.EndedAt is null && (report.EndedAt is not null || !peer.Replica.IsAliveAt(now)));
        return RunShare.Merge(report, Shares) with { Id = Id, Replicas = new(peers.Length + 1, incomplete) };
    }

    private bool IsOlder(ReplicaRecord other) => (other.StartedAt, other.Name).CompareTo((self.StartedAt, self.Name)) < 0;

    /// <summary>A replica that has sent a heartbeat after the run, but no share, has not seen the failure.</summary>
    private bool IsAwaited(ReplicaRecord other, RunShare? share) =>
        other.IsAliveAt(now) && (share is null ? other.At < own.EndedAt : share.EndedAt is null);

    private RunShare? FindShare(ReplicaRecord other)
    {
        var lastSeen = other.IsAliveAt(now) ? DateTimeOffset.MaxValue : other.At;
        var earlierRuns = self.Runs.Where(run => run.BeganAt < own.BeganAt);
        return other.Runs.FirstOrDefault(share => share.Id == own.Id) ?? other.Runs.Where(IsSameRun).MinBy(Distance);

        // A replica that is starting or stalled sees a run late. Its share belongs to the first run that it overlaps.
        bool IsSameRun(RunShare share) =>
            Distance(share) < SameBeginning || (Overlaps(share, own) && !earlierRuns.Any(run => Overlaps(share, run)));

        bool Overlaps(RunShare share, RunShare run)
        {
            var shareEnd = share.EndedAt ?? lastSeen;
            var runEnd = run.EndedAt ?? DateTimeOffset.MaxValue;
            return share.BeganAt < runEnd && run.BeganAt < shareEnd;
        }

        TimeSpan Distance(RunShare share) => (share.BeganAt - own.BeganAt).Duration();
    }
}
