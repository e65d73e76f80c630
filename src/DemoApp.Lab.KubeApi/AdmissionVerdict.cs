using System.Text.Json.Nodes;

namespace DemoApp.Lab.KubeApi;

/// <summary>Judges an object that is created, or whose spec or data is changed, as a validating admission webhook does.</summary>
/// <param name="before">The stored object, or null when it is being created.</param>
/// <param name="after">The object that would be stored.</param>
public delegate AdmissionVerdict AdmissionHook(JsonObject? before, JsonObject after);

/// <param name="Denial">Why the write is refused, or null when it is allowed.</param>
/// <param name="Warning">What the client shows to its user, or null.</param>
public readonly record struct AdmissionVerdict(string? Denial = null, string? Warning = null);
