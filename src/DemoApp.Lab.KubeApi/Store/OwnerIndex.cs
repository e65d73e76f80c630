using System.Text.Json.Nodes;

namespace DemoApp.Lab.KubeApi.Store;

/// <summary>Indexes objects by UID and by owner, so that a deletion need not scan the store for dependents.</summary>
internal sealed class OwnerIndex
{
    private readonly HashSet<string> uids = [];
    private readonly Dictionary<string, HashSet<(string Collection, string Key)>> owned = [];

    public bool Contains(string uid) => uids.Contains(uid);

    public IEnumerable<(string Collection, string Key)> OwnedBy(string uid) =>
        owned.GetValueOrDefault(uid) ?? Enumerable.Empty<(string, string)>();

    public void Add(string collection, string key, JsonObject obj)
    {
        if (obj.Uid() is { } uid)
        {
            uids.Add(uid);
        }
        foreach (var owner in Owners.UidsOf(obj))
        {
            if (!owned.TryGetValue(owner, out var all))
            {
                owned[owner] = all = [];
            }
            all.Add((collection, key));
        }
    }

    public void Remove(string collection, string key, JsonObject obj)
    {
        if (obj.Uid() is { } uid)
        {
            uids.Remove(uid);
        }
        foreach (var owner in Owners.UidsOf(obj))
        {
            if (owned.TryGetValue(owner, out var all) && all.Remove((collection, key)) && all.Count == 0)
            {
                owned.Remove(owner);
            }
        }
    }
}

/// <summary>The owner references of an object.</summary>
internal static class Owners
{
    public static IEnumerable<JsonObject> Of(JsonObject obj) =>
        ((obj["metadata"] as JsonObject)?["ownerReferences"] as JsonArray ?? []).OfType<JsonObject>();

    public static IEnumerable<string> UidsOf(JsonObject obj) => Of(obj).Select(owner => owner["uid"].AsText()).OfType<string>();
}
