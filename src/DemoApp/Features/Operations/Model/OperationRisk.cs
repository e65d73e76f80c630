namespace DemoApp.Features.Operations.Model;

/// <summary>A reason to ask for a cluster's name before an operation starts.</summary>
/// <param name="Action">Completes "To …, confirm with its name".</param>
internal sealed record OperationRisk(string Title, string Cluster, string Text, string Action = "go ahead")
{
    /// <summary>A plan shows the impact beside the risk, so only the refusal's own text repeats it.</summary>
    public string? Impact { get; init; }

    /// <summary>Says how to avoid the question. It comes last, because it ends in a line to copy.</summary>
    public string? Remedy { get; init; }
}
