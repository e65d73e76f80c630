using System.Text.Json;

namespace DemoApp.Kubernetes;

/// <summary>Reads single fields from JSON that has no model.</summary>
internal static class JsonFields
{
    /// <returns>Null if the field is missing or is not a string.</returns>
    public static string? Text(JsonElement json, params ReadOnlySpan<string> path) =>
        Find(json, path) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    /// <returns>Null if the field is missing.</returns>
    private static JsonElement? Find(JsonElement json, params ReadOnlySpan<string> path)
    {
        foreach (var name in path)
        {
            if (json.ValueKind != JsonValueKind.Object || !json.TryGetProperty(name, out json))
            {
                return null;
            }
        }

        return json;
    }
}
