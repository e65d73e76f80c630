namespace DemoApp.Composition.Board;

/// <summary>
/// The response of a lab's <c>GET /api/v1/progress</c>. The lab may be of a later version, so the board has types of its own, and takes
/// any name for a step or an outcome.
/// </summary>
/// <param name="At">The lab's clock, which may differ from the board's.</param>
/// <param name="IsWaiting">Whether the team has nothing to do on this step.</param>
internal sealed record LabProgress(
    string Team, DateTimeOffset At, string Step, string StepTitle, DateTimeOffset Since, bool IsWaiting, IReadOnlyList<LabStep> Steps,
    IReadOnlyList<LabDrill> Drills, int? ShopStatus = null, LabOutage? Outage = null);

internal sealed record LabStep(string Id, string Title, bool IsDone);

internal sealed record LabOutage(
    string Status, IReadOnlyList<LabBand> Bands, IReadOnlyList<string> WithoutKubectl, double? DowntimeSeconds = null,
    string? Report = null);

/// <summary>A state of the shop, in seconds from the break.</summary>
internal sealed record LabBand(string State, double From, double To);

internal sealed record LabDrill(string Outcome, int Hints, int? Incident = null, double? Seconds = null);

/// <param name="Result">The outcome in one sentence; null while it runs.</param>
internal sealed record LabOperation(string Id, string Status, string? Result = null);
