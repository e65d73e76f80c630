using DemoApp.Features.Live;
using DemoApp.Features.Operations;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Runs;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Reports.Findings;

/// <summary>Takes findings in while an outage is hidden. Each becomes an event of the run, and so a line of its report.</summary>
internal sealed class FindingService(HiddenStory story, RunBook runs, EventLog log, ClusterWatchers clusters, TimeProvider time)
{
    private const int LongestCause = 250;
    private const int LongestName = 40;
    private const int MostOfARun = 200;
    private const string Unnamed = "somebody";

    /// <exception cref="OperationRefusedException">It is not complete, or there is nothing to find out.</exception>
    public FindingReceipt Take(Finding finding)
    {
        if (!story.IsOn)
        {
            throw Refused(OperationRefusal.Conflict(
                "Nothing is hidden", "Everyone can see what was done. Findings are for an outage whose cause is hidden (Story:Hidden=true)."));
        }
        var (cause, by) = (finding.Cause?.Trim() ?? "", finding.By?.Trim() is { Length: > 0 } name ? name : Unnamed);
        if (cause.Length is 0 or > LongestCause || by.Length > LongestName || cause.Concat(by).Any(char.IsControl))
        {
            throw Refused(OperationRefusal.Malformed(
                $"cause must be one line of 1 to {LongestCause} characters, by one of at most {LongestName}."));
        }
        if (clusters.Current.FirstOrDefault(known => known.Name == finding.Cluster)?.Name is not { } cluster)
        {
            throw Refused(OperationRefusal.NotPossible(
                $"cluster is '{finding.Cluster}'. Use one of {string.Join(", ", clusters.Current.Select(known => known.Name))}."));
        }
        if (finding.Kind is { } kind && !OperationKinds.Names.Contains(kind))
        {
            throw Refused(OperationRefusal.NotPossible($"kind is '{kind}'. Use one of {string.Join(", ", OperationKinds.Names)}, or leave it out."));
        }
        if (runs.Current is not { Run: { Hurt: true } run })
        {
            throw Refused(OperationRefusal.Conflict(
                "No outage", "No outage is going on. The report of the last one says what was done: GET /api/v1/report."));
        }
        if (log.After(run.FirstEvent).Count(seen => seen.Kind == EventKind.Finding) >= MostOfARun)
        {
            throw Refused(OperationRefusal.Conflict("Enough findings", $"This outage has {MostOfARun} findings already."));
        }
        var kept = log.Add(new(0, time.GetUtcNow(), EventKind.Finding, cluster, $"finding: {PlainText.Of(cause)}", finding.Kind, By: PlainText.Of(by)));
        return new(
            kept.At, cluster, cause, kept.Value, kept.By!,
            $"Once everything is healthy again, the report compares it with what was done: GET /api/v1/reports/{run.Id}.");
    }

    private static OperationRefusedException Refused(OperationRefusal refusal) => new(refusal);
}
