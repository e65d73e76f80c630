using System.Globalization;
using System.Text.Json.Nodes;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace DemoApp.Kubernetes.Kubeconfigs;

/// <summary>Reads YAML fields. A field is null if it is missing or its parent is not a mapping.</summary>
internal static class YamlFields
{
    public static YamlNode? Child(this YamlNode? parent, string name)
    {
        if (parent is not YamlMappingNode map || !map.Children.TryGetValue(name, out var child))
        {
            return null;
        }

        return IsNull(child) ? null : child;
    }

    public static IEnumerable<YamlNode> Items(this YamlNode? parent, string name) =>
        parent.Child(name) is YamlSequenceNode items ? items : [];

    public static string? Text(this YamlNode? parent, string name) => parent.Child(name)?.Value();

    public static bool IsTrue(this YamlNode? parent, string name) => bool.TryParse(parent.Text(name), out var value) && value;

    public static string? Value(this YamlNode node) => node is YamlScalarNode scalar && !IsNull(node) ? scalar.Value : null;

    public static Dictionary<string, string> Texts(this YamlNode? node) => node is YamlMappingNode map
        ? map.Where(pair => pair.Key.Value() is not null).ToDictionary(pair => pair.Key.Value()!, pair => pair.Value.Value() ?? "") : [];

    public static JsonNode? ToJson(this YamlNode node) => node switch
    {
        YamlMappingNode map => new JsonObject(map.Select(pair => KeyValuePair.Create(pair.Key.Value() ?? "", pair.Value.ToJson()))),
        YamlSequenceNode list => new JsonArray([.. list.Select(ToJson)]),
        YamlScalarNode { Style: ScalarStyle.Plain } scalar when !IsNull(node) => ParseScalar(scalar.Value!),
        _ => node.Value(),
    };

    private static JsonNode ParseScalar(string value)
    {
        if (bool.TryParse(value, out var boolean))
        {
            return boolean;
        }

        if (long.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
        {
            return number;
        }

        return value;
    }

    /// <summary>YAML treats an unquoted null, ~ or empty value as null.</summary>
    private static bool IsNull(YamlNode node) =>
        node is YamlScalarNode { Style: ScalarStyle.Plain, Value: null or "" or "~" or "null" } or YamlScalarNode { Value: null };
}
