using DemoApp.Features.Audience;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Room;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Reports.Storage;

/// <summary>What one process of DemoApp tells the other replicas.</summary>
/// <param name="At">Its last heartbeat.</param>
/// <param name="Runs">Its shares of the current run, and of those that have just ended.</param>
internal sealed record ReplicaRecord(
    string Name, DateTimeOffset StartedAt, DateTimeOffset At, bool HasStopped, IReadOnlyList<RunShare> Runs,
    [property: AddedLater] AudienceShare Audience) : RoomShare
{
    public static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(4);

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    public bool IsAliveAt(DateTimeOffset time) => time < (HasStopped ? At : At + Timeout);
}
