using System.Text.Json.Serialization;
using DemoApp.Platform;

namespace DemoApp.Features.Workshop;

/// <summary>The steps of the handout in their order, and then the agenda's two drills.</summary>
[JsonConverter(typeof(EnumNameConverter<TeamStep>))]
internal enum TeamStep
{
    /// <summary>No kubectl has called the lab yet.</summary>
    [JsonStringEnumMemberName("connect")] Connect,

    /// <summary>The team fills a cart, and writes a key.</summary>
    [JsonStringEnumMemberName("stake")] Stake,

    /// <summary>The team starts a cluster recovery.</summary>
    [JsonStringEnumMemberName("break")] Break,

    /// <summary>The operator brings the pods back.</summary>
    [JsonStringEnumMemberName("watch")] Watch,

    /// <summary>The team sends the shop to the other cluster's database, and then tries ten plain clients.</summary>
    [JsonStringEnumMemberName("failOver")] FailOver,

    /// <summary>The team recovers the database, and sends the shop back.</summary>
    [JsonStringEnumMemberName("repair")] Repair,

    /// <summary>The team removes the federation.</summary>
    [JsonStringEnumMemberName("reset")] Reset,

    /// <summary>The team has played no drill to its end yet.</summary>
    [JsonStringEnumMemberName("firstDrill")] FirstDrill,

    /// <summary>It has solved or given up one drill.</summary>
    [JsonStringEnumMemberName("secondDrill")] SecondDrill,

    /// <summary>It has solved or given up two drills.</summary>
    [JsonStringEnumMemberName("done")] Done,
}

internal static class TeamSteps
{
    /// <summary>The handout has a section of this name.</summary>
    public static string Title(this TeamStep step) => step switch
    {
        TeamStep.Stake => "Put something at stake",
        TeamStep.FailOver => "Fail over",
        TeamStep.Reset => "Clean up",
        TeamStep.FirstDrill => "First drill",
        TeamStep.SecondDrill => "Second drill",
        _ => $"{step}",
    };
}
