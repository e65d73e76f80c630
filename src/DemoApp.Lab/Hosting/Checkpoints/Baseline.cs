using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>A state that one cluster can be brought back to: a drill's checkpoint, or the lab's first state.</summary>
/// <param name="Objects">The objects by their paths, in the order in which they can be created.</param>
/// <param name="WhyDelete">Takes the path and the content of any current object, and returns why it has to go, or null.</param>
internal sealed record Baseline(IReadOnlyDictionary<string, JsonObject> Objects, Func<string, JsonObject, string?> WhyDelete)
{
    public List<Difference> Compare(IReadOnlyDictionary<string, JsonObject> current) =>
        [.. Objects.Keys.Union(current.Keys).Select(path => Compare(path, current.GetValueOrDefault(path))).OfType<Difference>()];

    private Difference? Compare(string path, JsonObject? current)
    {
        var saved = Objects.GetValueOrDefault(path);
        if (current is null)
        {
            var remedy = saved!.IsOwned() ? Remedy.AwaitController : Remedy.Create;
            return saved!.IsDerived() ? null : new(path, remedy, saved!);
        }

        if (current.IsDeleting())
        {
            return new(path, Remedy.FinishDeletion, current);
        }

        if (WhyDelete(path, current) is { } reason)
        {
            return new(path, Remedy.Delete, current) { Detail = reason };
        }

        // A derived object belongs to its controller, but a person may have labelled a pod.
        var isSamePod = saved?.Kind() == "Pod" && saved.Text("uid") == current.Text("uid");
        if (saved is null || (saved.IsDerived() && !isSamePod))
        {
            return null;
        }

        if (saved.IsOwned() && !current.IsOwned())
        {
            return new(path, Remedy.Recreate, current) { Detail = "metadata.ownerReferences" };
        }

        var wanted = Merge(saved, current);
        var fields = ObjectFields.FindChanged(wanted.ToManifest(), current.ToManifest());
        return fields.Length == 0 ? null : new(path, Remedy.Replace, wanted) { Detail = ObjectFields.Summarize(fields) };
    }

    private static JsonObject Merge(JsonObject saved, JsonObject current)
    {
        var merged = saved.ToManifest();
        merged["metadata"]!["resourceVersion"] = current.Text("resourceVersion");
        merged["metadata"]!["ownerReferences"] = current["metadata"]!["ownerReferences"]?.DeepClone();
        foreach (var field in ListMaintainedFields(saved))
        {
            merged.CopyField(current, field);
        }

        return merged;
    }

    /// <summary>The cluster sets these fields, and would refuse or undo a change.</summary>
    private static string[][] ListMaintainedFields(JsonObject saved) => saved.Kind() switch
    {
        "Deployment" => [["metadata", "annotations", "deployment.kubernetes.io/revision"]],
        "StatefulSet" => [["spec", "replicas"]],
        "Service" when $"{saved["spec"]?["clusterIP"]}" != "None" => [["spec", "clusterIP"], ["spec", "clusterIPs"]],
        "Pod" when saved.Label(LabNames.RoleLabel) == LabNames.NodeRole => [["metadata", "labels", LabNames.EndpointLabel]],
        "ClusterRole" when saved["aggregationRule"] is not null => [["rules"]],
        LabNames.RecKind => [["spec", "clusterRecovery"]],
        _ => [],
    };
}

/// <summary>What brings one object closer to its baseline.</summary>
internal enum Remedy
{
    Create,
    Replace,
    Delete,
    /// <summary>It has lost its owner, whose controller creates it again once it is deleted.</summary>
    Recreate,
    /// <summary>It is being deleted, and may be held by a finalizer.</summary>
    FinishDeletion,
    /// <summary>It is missing, and only its owner's controller can create it.</summary>
    AwaitController,
}

/// <param name="Item">The object to write; the current one if it has to go.</param>
internal sealed record Difference(string Path, Remedy Remedy, JsonObject Item)
{
    /// <inheritdoc cref="ObjectChange.Detail"/>
    public string? Detail { get; init; }
}
