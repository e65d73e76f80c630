using System.Text.Json.Nodes;

namespace DemoApp.Lab.KubeApi;

/// <summary>A change that a request made, or a command that it started in a pod. The objects are shared: do not change them.</summary>
/// <param name="Before">Null if the request created the object.</param>
/// <param name="After">Null if the request removed the object.</param>
public sealed record AuditEvent(string Kind, JsonObject? Before, JsonObject? After)
{
    /// <summary>Requests with this header are not audited. The cluster's own controllers send it.</summary>
    public const string SkipHeader = "Lab-Controller";

    /// <summary>The words of an exec; null for a change.</summary>
    public IReadOnlyList<string>? Command { get; init; }

    /// <summary>The request's User-Agent; empty if it had none.</summary>
    public string UserAgent { get; init; } = "";
}
