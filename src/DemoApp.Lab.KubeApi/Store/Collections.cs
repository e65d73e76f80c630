using System.Text.Json.Nodes;

namespace DemoApp.Lab.KubeApi.Store;

/// <summary>
/// The objects of a store as they are now, by kind and then by namespace and name. Versions of one kind are the same objects.
/// </summary>
internal sealed class Collections
{
    private readonly Dictionary<string, SortedDictionary<string, JsonObject>> byId = [];
    private readonly OwnerIndex owners = new();
    private readonly Dictionary<(string Id, string Key), long> sizes = [];

    /// <summary>The sum of <see cref="ObjectSize.Estimate"/> over all objects.</summary>
    public long Bytes { get; private set; }

    public SortedDictionary<string, JsonObject> this[ResourceType type] => this[IdOf(type)];

    /// <param name="id">Group and plural, as <see cref="IdOf"/> says them.</param>
    public SortedDictionary<string, JsonObject> this[string id]
    {
        get
        {
            if (!byId.TryGetValue(id, out var all))
            {
                byId[id] = all = new(StringComparer.Ordinal);
            }
            return all;
        }
    }

    public void Put(string id, string key, JsonObject obj)
    {
        Remove(id, key);
        this[id][key] = obj;
        owners.Add(id, key, obj);
        var size = ObjectSize.Estimate(obj);
        sizes[(id, key)] = size;
        Bytes += size;
    }

    public void Remove(string id, string key)
    {
        if (this[id].Remove(key, out var before))
        {
            owners.Remove(id, key, before);
            sizes.Remove((id, key), out var size);
            Bytes -= size;
        }
    }

    public bool Has(string uid) => owners.Contains(uid);

    /// <summary>What names the uid as an owner, each with the id of its collection.</summary>
    public IReadOnlyList<(string Id, JsonObject Object)> OwnedBy(string uid) =>
        [.. owners.OwnedBy(uid).Select(owned => (owned.Collection, this[owned.Collection][owned.Key]))];

    public static string IdOf(ResourceType type) => $"{type.StorageGroup}/{type.Plural}";

    public static string KeyOf(JsonObject obj) => KeyOf(obj.Namespace(), obj.Name());

    public static string KeyOf(string ns, string name) => $"{ns}/{name}";

    /// <summary>Those of a namespace, or all when it is empty, in name order, as one version of their kind.</summary>
    public static IReadOnlyList<JsonObject> Within(SortedDictionary<string, JsonObject> all, ResourceType type, string ns)
    {
        var within = ns.Length == 0 ? all.Values
            : all.Where(p => p.Key.StartsWith(ns + "/", StringComparison.Ordinal)).Select(p => p.Value);
        return [.. within.Select(type.View)];
    }
}
