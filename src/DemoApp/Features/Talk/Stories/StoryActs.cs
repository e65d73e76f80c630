using System.Collections.Immutable;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Talk.Guidance;

namespace DemoApp.Features.Talk.Stories;

/// <summary>The acts of the story in order, under their names in the API.</summary>
internal static class StoryActs
{
    public const string Healthy = "healthy";
    public const string Break = "break";
    public const string Watch = "watch";
    public const string Federate = "federate";
    public const string Repair = "repair";
    public const string Reset = "reset";

    public static ImmutableArray<string> All { get; } = [Healthy, Break, Watch, Federate, Repair, Reset];

    /// <summary>Returns the next act, or null after the last one.</summary>
    public static string? After(string act) => All.IndexOf(act) is var index && index + 1 < All.Length ? All[index + 1] : null;

    public static string Of(OutageState outage) => outage.Phase switch
    {
        OutagePhase.Breaking => Break,
        OutagePhase.Watching => Watch,
        OutagePhase.FailingOver => Federate,
        OutagePhase.Repairing or OutagePhase.Repaired => Repair,
        OutagePhase.Resetting or OutagePhase.Closed => Reset,
        _ => outage.HasFailover ? Federate : Healthy,
    };

    public static string Title(string act) => act == Federate ? StepNames.FailOver : char.ToUpperInvariant(act[0]) + act[1..];
}
