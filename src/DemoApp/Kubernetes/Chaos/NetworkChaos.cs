using System.Globalization;
using System.Text.RegularExpressions;
using DemoApp.Kubernetes.Resources;

namespace DemoApp.Kubernetes.Chaos;

/// <summary>A NetworkChaos object of Chaos Mesh, whoever created it.</summary>
/// <param name="Action">spec.action, such as partition or delay.</param>
internal sealed partial record NetworkChaos(string Name, string Action, bool IsInjected) : ChaosObject(Plural, Name, IsInjected)
{
    public const string Group = "chaos-mesh.org";
    public const string Version = "v1alpha1";
    public const string Plural = "networkchaos";

    /// <summary>Seen from the selected pods: to, from or both.</summary>
    public string Direction { get; init; } = "to";

    /// <summary>The addresses outside the cluster that it affects.</summary>
    public ImmutableArray<string> ExternalTargets { get; init; } = [];

    /// <summary>Whether <c>spec.target</c> restricts it to the traffic with certain pods.</summary>
    public bool HasTarget { get; init; }

    /// <summary>Whether it was deleted, and stays only until Chaos Mesh has undone it.</summary>
    public bool IsDeleted { get; init; }

    /// <summary>Whether Chaos Mesh has undone it, because it is paused or its duration is over.</summary>
    public bool HasEnded { get; init; }

    /// <summary>DemoApp's own objects are shown from their creation until they are gone, and those of others while they act.</summary>
    public bool IsShown => IsOwn || IsInjected;

    /// <summary>Whether database pods are at exactly one end of the affected traffic.</summary>
    public bool IsAtDatabase { get; init; }

    /// <summary>Whether no packet gets through.</summary>
    public bool DropsAll { get; init; }

    /// <summary>Whether the lab drops the packets of the connections that its action dead-connections killed; otherwise null.</summary>
    public bool? PacketsDropped { get; init; }

    public double? LatencyMs { get; init; }

    public DateTimeOffset? CreatedAt { get; init; }

    public static ChaosName Named(string name) => new(Plural, name);

    /// <param name="rec">The name of the rec. Its database pods are named after it.</param>
    public static NetworkChaos From(ChaosResource chaos, string rec)
    {
        var spec = chaos.Spec;
        var experiment = From(Plural, chaos, rec);
        var endsAtDatabase = chaos.Records.Where(record => IsDatabasePod(record, rec)).DistinctBy(record => record.SelectorKey).Count();
        var dropped = chaos.Status?.Conditions?.FirstOrDefault(condition => condition?.Type == "PacketsDropped");
        var wasStopped = chaos.Records.Any() && chaos.Status?.Experiment?.DesiredPhase == "Stop";
        var dropsAll = spec?.Action == "partition" || ParseNumber(spec?.Loss?.Loss) >= 100;
        return new(PlainText.Of(experiment.Name), PlainText.Of(spec?.Action ?? ""), experiment.IsInjected)
        {
            IsOwn = experiment.IsOwn,
            TouchesDatabase = experiment.TouchesDatabase,
            HasTarget = spec?.Target is not null,
            IsDeleted = chaos.Metadata.DeletionTimestamp is not null,
            HasEnded = wasStopped && !experiment.IsInjected,
            Direction = spec?.Direction is "from" or "both" ? spec.Direction : "to",
            ExternalTargets = [.. spec?.ExternalTargets?.OfType<string>() ?? []],
            IsAtDatabase = endsAtDatabase == 1,
            DropsAll = dropsAll,
            PacketsDropped = dropped is null ? null : dropped.Status == "True",
            LatencyMs = ParseMilliseconds(spec?.Delay?.Latency ?? ""),
            CreatedAt = chaos.Metadata.CreationTimestamp?.ToUniversalTime(),
        };
    }

    private static double? ParseNumber(string? text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Parses a Go duration, such as 100ms or 1m30s.</summary>
    private static double? ParseMilliseconds(string duration) => DurationPart().Matches(duration) is { Count: > 0 } parts
        ? parts.Sum(part => ParseNumber(part.Groups[1].Value) * part.Groups[2].Value switch
        {
            "h" => 3_600_000,
            "m" => 60_000,
            "s" => 1000,
            "ms" => 1,
            "ns" => 1e-6,
            _ => 1e-3,
        })
        : null;

    [GeneratedRegex("([0-9.]{1,20})(ns|us|µs|ms|s|m|h)")]
    private static partial Regex DurationPart();
}
