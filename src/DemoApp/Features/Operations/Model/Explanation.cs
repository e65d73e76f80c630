namespace DemoApp.Features.Operations.Model;

/// <summary>What one failure teaches, from its onset to its remedy.</summary>
/// <param name="Failure">The name of its kind, followed by a dot and a variant if the kind has several.</param>
internal sealed record Explanation(string Failure, string Title)
{
    public required ExplanationPart Onset { get; init; }

    public required ExplanationPart Course { get; init; }

    public required ExplanationPart Failover { get; init; }

    public required ExplanationPart Remedy { get; init; }
}

/// <param name="Text">Holds on every route, so it names no status code.</param>
/// <param name="Local">Follows the text if the shop depends on the failing database.</param>
/// <param name="Failover">Follows the text if the shop's route reaches another database that serves.</param>
internal sealed record ExplanationPart(string Text, string Local = "", string Failover = "")
{
    /// <summary>The failover of every failure that takes the database down.</summary>
    public static readonly ExplanationPart FailOver = new(
        "The other clusters have a copy of the data. A failover brings the shop back, but not its own database.",
        Local: "testdb-federated is one service in front of all copies: create it, and route the shop via it.",
        Failover: "This shop's route already reaches them.");

    /// <summary>Explains a time in which the database is down, so that only a failover keeps the shop up.</summary>
    public static ExplanationPart Outage(string text, string local) => new(text, local, "The shop works via another cluster.");
}
