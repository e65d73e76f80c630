using System.Net;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Kubernetes;
using DemoApp.Platform;

namespace DemoApp.Features.Reports.Findings;

/// <summary>Accepts findings during a hidden incident. Each also becomes an event, and so appears in the report of an outage.</summary>
internal sealed class FindingService(
    HiddenStory story, FindingRounds rounds, RunBook runs, ReportBuilder reports, EventLog log, ClusterWatchers clusters, TimeProvider time)
{
    private const int MaxCauseLength = 250;
    private const int MaxNameLength = 40;
    private const string Unnamed = "somebody";

    private readonly FindingQuota quota = new();

    /// <param name="address">The caller's address, for its quota.</param>
    /// <exception cref="OperationRefusedException">The finding is invalid, or no hidden outage is in progress.</exception>
    public FindingReceipt Submit(Finding finding, IPAddress? address)
    {
        if (!story.IsOn)
        {
            throw Refused(OperationRefusal.Conflict(
                "Nothing is hidden", "Nothing is hidden: everyone can see what was done. Findings need a drill, or Story:Hidden=true."));
        }
        var cause = ReadLine("cause", finding.Cause, MaxCauseLength)
            ?? throw Refused(OperationRefusal.Malformed("cause is missing. Describe it in one or two sentences."));
        var by = ReadLine("by", finding.By, MaxNameLength) ?? Unnamed;
        if (clusters.Find(finding.Cluster ?? "")?.Name is not { } cluster)
        {
            throw Refused(OperationRefusal.NotPossible(
                $"cluster is '{finding.Cluster}'. Use one of {string.Join(", ", clusters.Current.Select(known => known.Name))}."));
        }
        var kind = string.IsNullOrWhiteSpace(finding.Kind) ? null : finding.Kind;
        if (kind is not null && OperationKinds.Find(kind) is null && Causes.All.All(known => known.Kind != kind))
        {
            throw Refused(OperationRefusal.NotPossible(
                $"kind is '{kind}'. Use one of {string.Join(", ", Causes.All.Select(known => known.Kind))}, or leave it out."));
        }
        var (at, isDrill, outage) = (time.GetUtcNow(), story.IsDrilling, runs.Current is { Run.Hurt: true } page ? page : null);
        var submitter = ReadLine("device", finding.Device, MaxNameLength) ?? $"{address}";
        var round = rounds.Add(submitter, open =>
        {
            var firstBroken = open.Causes.IsEmpty && outage is not null ? reports.Build(outage, null).FirstBroken()?.Site : null;
            return quota.TryTake(open.Id, address, by) is { } refusal
                ? throw Refused(refusal)
                : new(by, at, cluster, kind, cause, FindingComparison.Judge(cluster, kind, open.Causes, firstBroken).Verdict);
        });

        by = round.Findings[^1].Team;
        log.Add(new(0, at, EventKind.Finding, cluster, $"finding: {cause}", kind, By: by)
        {
            Diagnosis = cause,
            Causes = isDrill || outage is null ? round.Causes : null,
        });
        return new(at, cluster, cause, kind, by, DescribeNextStep(isDrill, outage));
    }

    private static string DescribeNextStep(bool isDrill, RunPage? outage)
    {
        if (isDrill)
        {
            return "When the drill is over, its debrief will compare your finding with the actual cause: /drill";
        }
        if (outage is null)
        {
            return "When the presenter reveals the answer, /api/v1/findings will show the verdict.";
        }
        return $"When the outage is over, its report will compare your finding with the actual cause: /report/{outage.Run.Id}";
    }

    /// <returns>Null if the field is empty.</returns>
    private static string? ReadLine(string field, string? text, int maxLength)
    {
        text = text?.Trim() ?? "";
        if (TypedText.Length(text) > maxLength || text.Any(char.IsControl))
        {
            throw Refused(OperationRefusal.Malformed($"{field} must be one line of at most {maxLength} characters."));
        }
        return TypedText.Clean(text, maxLength) is { Length: > 0 } line ? line : null;
    }

    private static OperationRefusedException Refused(OperationRefusal refusal) => new(refusal);
}
