using System.Text.Json.Serialization;
using DemoApp.Platform;
using DemoApp.Redis;

namespace DemoApp.Features.Diagnosis;

/// <summary>Why the shop gets nothing from a database that may be running.</summary>
[JsonConverter(typeof(EnumNameConverter<Obstacle>))]
internal enum Obstacle
{
    /// <summary>The database serves, or is down as far as DemoApp can tell.</summary>
    None,
    /// <summary>The database answers with errors, for example because it is full.</summary>
    Errors,
    /// <summary>The database is active and all its pods are ready, but its Service has no endpoint.</summary>
    NoEndpoint,
}

internal static class Obstacles
{
    /// <param name="hasLostNodes">Whether the nodes have stopped since the database last served.</param>
    public static Obstacle Find(ClusterFacts facts, bool hasLostNodes)
    {
        if (facts.Database != TestdbStatus.Refused || facts.IsStarting)
        {
            return Obstacle.None;
        }
        if (facts is { HasAccessProblem: true, IsTunnelBroken: false })
        {
            return Obstacle.Errors;
        }

        var arePodsWell = facts is { HasQuorum: true, LacksPods: false } && !hasLostNodes;
        return facts.IsServiceEmpty && arePodsWell ? Obstacle.NoEndpoint : Obstacle.None;
    }
}
