using DemoApp.Features.Live;
using DemoApp.Features.Operations;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Runs;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Reports.Findings;

/// <summary>Accepts findings during a hidden outage. Each becomes an event of the run and so appears in its report.</summary>
internal sealed class FindingService(HiddenStory story, RunBook runs, EventLog log, ClusterWatchers clusters, TimeProvider time)
{
    private const int MaxCauseLength = 250;
    private const int MaxNameLength = 40;
    private const int MaxPerRun = 200;
    private const string Unnamed = "somebody";

    /// <exception cref="OperationRefusedException">The finding is invalid, or no hidden outage is in progress.</exception>
    public FindingReceipt Take(Finding finding)
    {
        if (!story.IsOn)
        {
            throw Refused(OperationRefusal.Conflict(
                "Nothing is hidden", "Everyone can see what was done. Findings are for an outage whose cause is hidden (Story:Hidden=true)."));
        }
        var (cause, by) = (finding.Cause?.Trim() ?? "", finding.By?.Trim() is { Length: > 0 } name ? name : Unnamed);
        if (cause.Length is 0 or > MaxCauseLength || by.Length > MaxNameLength || cause.Concat(by).Any(char.IsControl))
        {
            throw Refused(OperationRefusal.Malformed(
                $"cause must be one line of 1 to {MaxCauseLength} characters, by one of at most {MaxNameLength}."));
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
        if (log.After(run.FirstEvent).Count(seen => seen.Kind == EventKind.Finding) >= MaxPerRun)
        {
            throw Refused(OperationRefusal.Conflict("Enough findings", $"This outage has {MaxPerRun} findings already."));
        }
        var stored = log.Add(
            new(0, time.GetUtcNow(), EventKind.Finding, cluster, $"finding: {PlainText.Of(cause)}", finding.Kind, By: PlainText.Of(by)));
        return new(
            stored.At, cluster, cause, stored.Value, stored.By!,
            $"Once everything is healthy again, the report compares it with what was done: GET /api/v1/reports/{run.Id}.");
    }

    private static OperationRefusedException Refused(OperationRefusal refusal) => new(refusal);
}
