using DemoApp.Kubernetes.Federation;
using DemoApp.Kubernetes.Resources;

namespace DemoApp.Kubernetes.Chaos;

/// <summary>An object of Chaos Mesh, whoever created it.</summary>
/// <param name="Resource">networkchaos or podchaos.</param>
/// <param name="IsInjected">Whether it affects a pod now. A pending, paused, expired or rejected object does not.</param>
internal record ChaosObject(string Resource, string Name, bool IsInjected)
{
    /// <summary>Whether DemoApp created it, or someone with DemoApp's manifest.</summary>
    public bool IsOwn { get; init; }

    /// <summary>Whether Chaos Mesh has selected a pod of the rec for it.</summary>
    public bool TouchesDatabase { get; init; }

    public ChaosName Id => new(Resource, Name);

    /// <param name="rec">The name of the rec. Its database pods are named after it.</param>
    public static ChaosObject From(string resource, ChaosResource chaos, string rec)
    {
        // A kill is over at once, although its record stays Injected. While undoing fails, a record's phase is Injected/Wait.
        var isInjected = chaos.Spec?.Action is not ("pod-kill" or "container-kill")
            && chaos.Records.Any(record => record.Phase?.Split('/')[0] == "Injected");
        return new(resource, chaos.Metadata.Name, isInjected)
        {
            IsOwn = ManagedByLabel.IsOn(chaos.Metadata),
            TouchesDatabase = chaos.Records.Any(record => IsDatabasePod(record, rec)),
        };
    }

    protected static bool IsDatabasePod(ChaosRecord record, string rec) =>
        record.Id?.Split('/') is [_, var pod, ..] && pod.StartsWith($"{rec}-", StringComparison.Ordinal)
        && pod[(rec.Length + 1)..].All(char.IsAsciiDigit);
}

/// <summary>Names an experiment as kubectl does: <c>networkchaos/link-cut</c>.</summary>
internal sealed record ChaosName(string Resource, string Name)
{
    public static ChaosName? Parse(string text) => text.Split('/') is [var resource, var name] ? new(resource, name) : null;

    public override string ToString() => $"{Resource}/{Name}";
}
