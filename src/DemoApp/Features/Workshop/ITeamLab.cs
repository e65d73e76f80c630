using DemoApp.Features.Drill;

namespace DemoApp.Features.Workshop;

/// <summary>What a team has done to its lab, as only the lab's own API servers can see it.</summary>
internal interface ITeamLab
{
    long KubectlCalls { get; }

    void RecordWrites();

    /// <summary>Returns the recorded writes since the last call.</summary>
    List<ClusterWrite> TakeWrites();

    /// <summary>Returns one of the lab's own objects that the team has deleted, or null.</summary>
    LostObject? FindLost(DateTimeOffset now);
}
