using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Store;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>Formats values in Go's syntax, as they appear in kube-apiserver's error messages.</summary>
internal static class GoValue
{
    /// <summary>Formats any value like Go's <c>%v</c>.</summary>
    public static string Format(JsonNode? node) => node switch
    {
        null => "<nil>",
        JsonObject map => $"map[{string.Join(' ', Sorted(map).Select(field => $"{field.Key}:{Format(field.Value)}"))}]",
        JsonArray list => $"[{string.Join(' ', list.Select(Format))}]",
        _ => node.AsText() ?? node.ToJsonString(),
    };

    public static string FormatMap(JsonObject? map) =>
        Literal("map[string]string", Sorted(map ?? []).Select(field => $"\"{field.Key}\":\"{field.Value.AsText()}\""));

    public static string FormatSelector(JsonObject? selector)
    {
        var labels = FormatMap(selector?["matchLabels"] as JsonObject);
        var requirements = (selector?["matchExpressions"] as JsonArray ?? []).OfType<JsonObject>().Select(FormatRequirement);
        return $"v1.LabelSelector{{MatchLabels:{labels}, MatchExpressions:{Literal("[]v1.LabelSelectorRequirement", requirements)}}}";
    }

    private static string FormatRequirement(JsonObject rule)
    {
        var values = Literal("[]string", (rule["values"] as JsonArray ?? []).Select(value => $"\"{value.AsText()}\""));
        var (key, op) = (rule.FieldText("key"), rule.FieldText("operator"));
        return $"v1.LabelSelectorRequirement{{Key:\"{key}\", Operator:\"{op}\", Values:{values}}}";
    }

    private static string Literal(string type, IEnumerable<string> items) =>
        string.Join(", ", items) is { Length: > 0 } content ? $"{type}{{{content}}}" : $"{type}(nil)";

    private static IEnumerable<KeyValuePair<string, JsonNode?>> Sorted(JsonObject map) =>
        map.OrderBy(field => field.Key, StringComparer.Ordinal);
}
