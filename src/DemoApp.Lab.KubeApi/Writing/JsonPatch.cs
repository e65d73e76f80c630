using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Http;
using DemoApp.Lab.KubeApi.Store;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>
/// Applies a JSON patch as kube-apiserver 1.34 does. That is more lenient than RFC 6902, and so than .NET's library: a field that a map
/// lacks reads as null and can be replaced, and a negative index counts from the end of its list.
/// </summary>
internal static class JsonPatch
{
    private static readonly JsonSerializerOptions Options = new() { MaxDepth = JsonText.Deepest };

    /// <exception cref="ApiError">422 when a test or a path fails.</exception>
    public static JsonObject Apply(JsonObject target, JsonArray operations)
    {
        var document = (JsonObject)target.DeepClone();
        var copied = 0;
        foreach (var operation in operations)
        {
            var (path, from, value) = (operation?["path"].AsText(), operation?["from"].AsText(), operation?["value"]?.DeepClone());
            switch (operation?["op"].AsText())
            {
                case "add":
                    Place.Find(document, path).Add(value);
                    break;
                case "remove":
                    Place.Find(document, path).Remove();
                    break;
                case "replace" when path is "":
                    document = value as JsonObject ?? throw Rejected();
                    break;
                case "replace":
                    Place.Find(document, path).Replace(value);
                    break;
                case "move":
                    var moved = Place.Find(document, from).Remove();
                    Place.Find(document, path).Add(moved);
                    break;
                case "copy":
                    // Each copy can double the object, so all of them together get the limit of a body.
                    var original = Place.Find(document, from).Read();
                    copied += original?.ToJsonString(Options).Length ?? 0;
                    Place.Find(document, path).Add(copied <= Body.Largest ? original?.DeepClone() : throw Rejected());
                    break;
                case "test" when JsonNode.DeepEquals(path is "" ? document : Place.Find(document, path).Read(), value):
                    break;
                default:
                    throw Rejected();
            }
        }
        return document;
    }

    public static ApiError Rejected() => new(422, "Invalid", "the server rejected our request due to an error in our request", []);

    /// <summary>A field of a map or an element of a list, which need not exist.</summary>
    /// <param name="Depth">The number of maps and lists around it.</param>
    private sealed record Place(JsonNode Parent, string Key, int Depth)
    {
        /// <summary>As in Kubernetes, whatever precedes the first slash is ignored.</summary>
        public static Place Find(JsonObject document, string? pointer)
        {
            Place? place = null;
            foreach (var segment in pointer?.Split('/').Skip(1) ?? [])
            {
                var parent = place is null ? document : place.Read();
                var key = segment.Replace("~1", "/", StringComparison.Ordinal).Replace("~0", "~", StringComparison.Ordinal);
                place = parent is JsonObject or JsonArray ? new(parent, key, (place?.Depth ?? 0) + 1) : throw Rejected();
            }
            return place ?? throw Rejected();
        }

        public JsonNode? Read() => Parent is JsonArray list ? list[ToIndex(list.Count)] : Parent[Key];

        public void Add(JsonNode? value)
        {
            if (Parent is JsonArray list)
            {
                list.Insert(Key == "-" ? list.Count : ToIndex(list.Count + 1), CheckDepth(value));
                return;
            }
            Replace(value);
        }

        public void Replace(JsonNode? value)
        {
            if (Parent is JsonArray list)
            {
                list[ToIndex(list.Count)] = CheckDepth(value);
                return;
            }
            Parent[Key] = CheckDepth(value);
        }

        public JsonNode? Remove()
        {
            var value = Read();
            if (Parent is JsonArray list)
            {
                list.RemoveAt(ToIndex(list.Count));
                return value;
            }
            return Parent.AsObject().Remove(Key) ? value : throw Rejected();
        }

        private int ToIndex(int count)
        {
            var isNumber = int.TryParse(Key, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var index);
            if (!isNumber || index < -count || index >= count)
            {
                throw Rejected();
            }
            return index < 0 ? index + count : index;
        }

        /// <summary>Each operation can nest the object further, until a walk through it would overflow the stack.</summary>
        private JsonNode? CheckDepth(JsonNode? value) => JsonText.IsDeeperThan(JsonText.Deepest - Depth, value) ? throw Rejected() : value;
    }
}
