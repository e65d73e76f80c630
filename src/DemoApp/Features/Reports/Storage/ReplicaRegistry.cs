using System.Text.Json;
using DemoApp.Features.Audience;
using DemoApp.Features.Live;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Room;
using DemoApp.Kubernetes;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Reports.Storage;

/// <summary>
/// Exchanges <see cref="ReplicaRecord"/>s through the ConfigMaps <c>demoapp-replica-ID</c>, if the reports are kept in the cluster. Each
/// process writes only its own, and reads the others from the watch.
/// </summary>
internal sealed class ReplicaRegistry(
    ClusterRecords records, AudienceView audience, RoomExchange room, ReportOptions options, TimeProvider time,
    ILogger<ReplicaRegistry> logger)
{
    private const string Prefix = "demoapp-replica-";
    private const string Key = "replica.v1";

    private static readonly StoredJson Json = new(LiveMessage.Options);

    /// <summary>The share of a replica that is gone stays for as long as its run can last.</summary>
    private static readonly TimeSpan Retention = RunMachine.Longest + TimeSpan.FromMinutes(10);

    private readonly UnreadableRecords unreadable = new(logger);
    private volatile Dictionary<(string Name, string Version), ReplicaRecord?> parsed = [];
    private volatile ReplicaRecord own = new($"{Prefix}{Guid.NewGuid():N}", time.GetUtcNow(), default, false, [], AudienceShare.Empty);

    public bool IsSharing => options.Keep == KeepReports.ConfigMap;

    /// <summary>Until the watch has listed the records, a new replica would take itself for the only one.</summary>
    public bool KnowsPeers => !IsSharing || records.Listed.IsCompleted;

    /// <summary>Asks no API server.</summary>
    public SharedRun Find(RunShare share) => new(own, share, ReadPeers(), time.GetUtcNow());

    /// <summary>From now on, adds the answers and results that other replicas publish, also those of one that has gone.</summary>
    public void FollowRoom() => records.Subscribe(() => room.Merge(ReadPeers()));

    /// <summary>Writes after new answers or counts, when a run has begun, ended or was saved, and otherwise for each heartbeat.</summary>
    public async Task PublishAsync(IReadOnlyList<RunShare> runs, bool hasStopped, CancellationToken ct)
    {
        var (now, peers) = (time.GetUtcNow(), ReadPeers());
        audience.Peers = [.. peers.Where(peer => peer.IsAliveAt(now)).Select(peer => peer.Audience)];
        var next = room.Fill(own);
        var hasNews = hasStopped || next.HasNewsSince(own) || !runs.Select(Milestones).SequenceEqual(own.Runs.Select(Milestones));
        if (!hasNews && (now - own.At).Duration() < ReplicaRecord.Heartbeat)
        {
            return;
        }

        var attendees = hasStopped ? AudienceShare.Empty : audience.CreateShare();
        next = next with { At = now, HasStopped = hasStopped, Runs = runs, Audience = attendees };
        await records.PutAsync(own.Name, "replica", [new(Key, JsonSerializer.Serialize(next, LiveMessage.Options))], ct);
        own = next;
        foreach (var gone in peers.Where(peer => now - peer.At > Retention))
        {
            await records.DeleteAsync(gone.Name, ct);
        }

        static object Milestones(RunShare run) => (run.Id, run.EndedAt, run.SavedAt);
    }

    /// <exception cref="JsonException">The record is damaged. Anyone with kubectl can edit it.</exception>
    internal static ReplicaRecord Parse(ClusterRecord record)
    {
        var replica = Json.Read<ReplicaRecord>(record.Require(Key));
        if (replica.Name != record.Name || !replica.Runs.All(run => ReportJson.IsId(run.Id)))
        {
            throw new JsonException("Its name or the id of a run is wrong.");
        }
        // Version 0.11 stored no attendees.
        return replica with { Audience = replica.Audience ?? AudienceShare.Empty };
    }

    private ReplicaRecord? Read(ClusterRecord record) => unreadable.Read($"ConfigMap {record.Name}", () => Parse(record));

    private ReplicaRecord[] ReadPeers()
    {
        var peers = records.Current.Where(
            record => IsSharing && record.Name.StartsWith(Prefix, StringComparison.Ordinal) && record.Name != own.Name);
        parsed = peers.ToDictionary(
            record => (record.Name, record.Version),
            record => parsed.TryGetValue((record.Name, record.Version), out var known) ? known : Read(record));
        return [.. parsed.Values.OfType<ReplicaRecord>()];
    }
}
