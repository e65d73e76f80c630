using System.Text.Json.Nodes;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>Follows the owner references of one cluster's objects. It names each object by its path.</summary>
internal sealed class OwnerTree(IReadOnlyDictionary<string, JsonObject> objects)
{
    private readonly ILookup<string, string> pathsByUid = objects.ToLookup(item => item.Value.Text("uid"), item => item.Key);

    /// <returns>Null if the object has no owner, or its owner is gone.</returns>
    public string? FindOwner(string path)
    {
        var owner = (objects[path]["metadata"]?["ownerReferences"] as JsonArray)?.FirstOrDefault();
        return owner is null ? null : pathsByUid[$"{owner["uid"]}"].FirstOrDefault();
    }

    /// <summary>Returns the topmost owner, such as a pod's Deployment, or else the object itself.</summary>
    public string FindRoot(string path)
    {
        // Nothing keeps a user from writing a cycle.
        HashSet<string> seen = [path];
        while (FindOwner(path) is { } owner && seen.Add(owner))
        {
            path = owner;
        }

        return path;
    }
}
