using System.Text.Json.Serialization;

namespace DemoApp.Features.Monitoring.Probes;

/// <summary>As draft-inadarei-api-health-check has it, media type <c>application/health+json</c>.</summary>
/// <param name="Status">pass, or warn while something the program watches fails: it serves all the same.</param>
/// <param name="Version">DemoApp's version.</param>
/// <param name="ServiceId">Identifies the service.</param>
/// <param name="Description">Names the service for people.</param>
/// <param name="Output">Why the status is not pass.</param>
/// <param name="Checks">By <c>component:measurement</c>; one entry a component.</param>
internal sealed record HealthDocument(
    string Status, string Version, string ServiceId, string Description, string? Output,
    IReadOnlyDictionary<string, IReadOnlyList<HealthCheck>> Checks)
{
    public const string ContentType = "application/health+json";
    public const string Pass = "pass";
    public const string Warn = "warn";
    public const string Fail = "fail";
}

/// <param name="ComponentId">Names what was checked.</param>
/// <param name="ComponentType">The kind of component, such as datastore.</param>
/// <param name="Status">pass, warn or fail.</param>
/// <param name="ObservedValue">What was seen, in a word or a number.</param>
/// <param name="Time">When it was seen; null: never yet.</param>
/// <param name="Output">Why it does not pass.</param>
internal sealed record HealthCheck(
    string ComponentId, string ComponentType, string Status, object? ObservedValue, DateTimeOffset? Time, string? Output)
{
    /// <summary>The unit of the observed value, if it has one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ObservedUnit { get; init; }
}
