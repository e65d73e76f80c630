using System.Collections.Immutable;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Events;

namespace DemoApp.Features.Reports.Findings;

/// <summary>Marks each finding in a report as right or wrong, and adds the real cause.</summary>
internal static class FindingComparison
{
    public const string Right = "right";
    public const string Wrong = "wrong";

    /// <summary>These kinds cause no outage: they repair, change routes, or start operations that are recorded separately.</summary>
    private static readonly string[] Harmless = ["repair", "reset", "federate", "unfederate", "route", "story"];

    public static Report Of(Report report)
    {
        if (report.Events.All(seen => seen.Kind != EventKind.Finding))
        {
            return report;
        }
        var deeds = Deeds(report);
        var done = deeds.IsEmpty ? $"First sign: {report.Cause}"
            : $"Really done: {string.Join(", ", deeds.Select(deed => $"{deed.Kind} of {string.Join(" and ", deed.Clusters)}").Distinct())}";
        return report with { Events = [.. report.Events.Select(seen => seen.Kind == EventKind.Finding ? Compared(seen, deeds, done, report) : seen)] };
    }

    /// <summary>Returns the recorded operations, or else the observed recovery flags, which reveal a break made with kubectl.</summary>
    private static ImmutableArray<(string Kind, ImmutableArray<string> Clusters)> Deeds(Report report)
    {
        var recorded = report.Operations.Where(one => !Harmless.Contains(one.Kind))
            .Select(one => (one.Kind, one.Clusters)).ToImmutableArray();
        var seen = report.Events.Where(one => one is { Kind: EventKind.Recovery, Value: "true", Cluster: not null })
            .Select(one => ("break", ImmutableArray.Create(one.Cluster!)));
        return recorded.IsEmpty ? [.. seen] : recorded;
    }

    private static TimelineEvent Compared(
        TimelineEvent finding, ImmutableArray<(string Kind, ImmutableArray<string> Clusters)> deeds, string done, Report report)
    {
        var there = deeds.Where(deed => deed.Clusters.Contains(finding.Cluster!)).ToArray();
        var isPlace = deeds.IsEmpty ? report.FirstBroken()?.Site == finding.Cluster : there.Length > 0;
        // Without a recorded cause, the kind cannot be judged.
        bool? isKind = finding.Value is null || deeds.IsEmpty ? null : there.Any(deed => deed.Kind == finding.Value);
        var judged = isKind is { } known ? $", {finding.Value} is {Word(known)}" : "";
        return finding with
        {
            Text = $"{finding.Text} ({finding.Cluster} is {Word(isPlace)}{judged}. {done})",
            Value = Word(isPlace && isKind != false),
        };
    }

    private static string Word(bool isRight) => isRight ? Right : Wrong;
}
