using DemoApp.Features.Drill;

namespace DemoApp.Features.Workshop;

/// <summary>What a team has done to its lab, as only the lab's own API servers can see it.</summary>
internal interface ITeamLab
{
    /// <summary>False on API servers that are not the lab's own.</summary>
    bool SeesKubectl { get; }

    long KubectlCalls { get; }

    void RecordWrites();

    /// <summary>Returns the recorded writes since the last call.</summary>
    List<ClusterWrite> TakeWrites();

    /// <summary>Names one of the lab's own objects that the team has deleted, with its cluster. Returns null if there is none.</summary>
    string? FindLost(DateTimeOffset now);
}
