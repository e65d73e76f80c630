using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers.Sets.Stateful;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>A StatefulSet waits for a pod that an edited template keeps unready, even after the edit is undone.</summary>
internal sealed class StuckPods(IReadOnlyDictionary<string, JsonObject> objects)
{
    private readonly OwnerTree owners = new(objects);

    /// <summary>The paths of the stuck pods, and of the sets whose controller has yet to show whether they have one.</summary>
    public IEnumerable<string> Pending => objects.Keys.Where(path => WhyDelete(path) is not null || IsUnobservedSet(objects[path]));

    /// <returns>Null unless the object is such a pod.</returns>
    public string? WhyDelete(string path)
    {
        var item = objects[path];
        if (item.Kind() != "Pod" || item.IsReadyPod() || owners.FindOwner(path) is not { } ownerPath)
        {
            return null;
        }

        var owner = objects[ownerPath];
        if (owner.Kind() != "StatefulSet" || IsUnobservedSet(owner))
        {
            return null;
        }

        return item.Label(SetPod.RevisionLabel) == owner.Status("updateRevision") ? null : "it is stuck with another template";
    }

    private static bool IsUnobservedSet(JsonObject item) =>
        item.Kind() == "StatefulSet" && item.Status("observedGeneration") != item.Text("generation");
}
