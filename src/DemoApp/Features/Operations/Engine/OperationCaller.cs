using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Engine;

/// <summary>Who wants an operation.</summary>
/// <param name="Name">As it is shown, and stands on the Events.</param>
/// <param name="Token">Where it is let in by a token of a cluster: its own rights count too. Null: those of this program alone.</param>
internal sealed record OperationCaller(string Name, ClusterToken? Token = null)
{
    /// <summary>The operation that starts this one. A reset does not cancel its parent.</summary>
    public string? Parent { get; init; }

    /// <summary>Whether no person asks for it. During an emergency stop it is then refused, even if it heals.</summary>
    public bool IsAutomatic { get; init; }
}
