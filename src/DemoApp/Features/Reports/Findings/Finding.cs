namespace DemoApp.Features.Reports.Findings;

/// <summary>What somebody holds for the cause of an outage that is hidden.</summary>
/// <param name="Cluster">Where it began.</param>
/// <param name="Cause">In one or two sentences.</param>
/// <param name="Kind">The kind of operation that did it, such as break; null: not known.</param>
/// <param name="By">Who found it; null: nobody says.</param>
internal sealed record Finding(string? Cluster, string? Cause, string? Kind = null, string? By = null);

/// <param name="At">When it was taken in.</param>
/// <param name="Next">Where it is compared with what was done, and when.</param>
internal sealed record FindingReceipt(DateTimeOffset At, string Cluster, string Cause, string? Kind, string By, string Next);
