namespace DemoApp.Features.Reports.Findings;

/// <summary>A participant's diagnosis of an outage whose cause is hidden.</summary>
/// <param name="Cluster">The cluster in which the outage began.</param>
/// <param name="Cause">The suspected cause, in one or two sentences.</param>
/// <param name="Kind">The suspected kind of cause, such as break; null if unknown.</param>
/// <param name="By">The participant's name; null if anonymous.</param>
/// <param name="Device">Any id that tells submitters behind one address apart; null if the address does.</param>
internal sealed record Finding(string? Cluster, string? Cause, string? Kind = null, string? By = null, string? Device = null);

/// <param name="At">When the finding was received.</param>
/// <param name="Cluster">The cluster that the finding names.</param>
/// <param name="Cause">The cause in the participant's words.</param>
/// <param name="Kind">The kind of cause that was chosen. Null if none was.</param>
/// <param name="By">The name under which it is listed.</param>
/// <param name="Next">Says when and where the finding will be compared with the real cause.</param>
internal sealed record FindingReceipt(DateTimeOffset At, string Cluster, string Cause, string? Kind, string By, string Next);
