using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Platform.Errors;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp;

/// <summary>Prepares the arguments of a tool call, and names a wrong one. The library's own errors name C# types instead.</summary>
internal static class McpArguments
{
    /// <summary>Many models fill in every argument of a schema, with null or nothing where they have no value.</summary>
    public static Dictionary<string, JsonElement> WithoutEmpty(IEnumerable<KeyValuePair<string, JsonElement>> arguments) => arguments
        .Where(argument => !IsEmpty(argument.Value))
        .ToDictionary(argument => argument.Key, argument => WithoutEmptyFields(argument.Value));

    public static string? FindMissing(McpServerTool tool, IDictionary<string, JsonElement> arguments)
    {
        var required = JsonSerializer.SerializeToNode(tool.ProtocolTool.InputSchema)!["required"] as JsonArray ?? [];
        return required.FirstOrDefault(name => !arguments.ContainsKey($"{name}")) is { } missing
            ? $"The argument {missing} is required." : null;
    }

    public static string? FindMistyped(McpServerTool tool, IDictionary<string, JsonElement> arguments)
    {
        foreach (var parameter in tool.Metadata.OfType<MethodInfo>().First().GetParameters())
        {
            if (!arguments.TryGetValue(parameter.Name!, out var value))
            {
                continue;
            }

            var type = parameter.ParameterType;
            var isScalar = type.IsPrimitive || type == typeof(string);
            if (isScalar ? !CanRead(value, type) : value.ValueKind != JsonValueKind.Object)
            {
                return $"The argument {parameter.Name} must be {(isScalar ? JsonErrors.DescribeType(type) : "an object")}.";
            }
        }

        return null;
    }

    private static bool CanRead(JsonElement value, Type type)
    {
        try
        {
            _ = value.Deserialize(type, JsonSerializerOptions.Web);
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static JsonElement WithoutEmptyFields(JsonElement value) => value.ValueKind != JsonValueKind.Object ? value
        : JsonSerializer.SerializeToElement(
            value.EnumerateObject().Where(field => !IsEmpty(field.Value)).GroupBy(field => field.Name)
                .ToDictionary(fields => fields.Key, fields => fields.Last().Value));

    private static bool IsEmpty(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Null or JsonValueKind.Undefined => true,
        JsonValueKind.String => value.ValueEquals(""),
        JsonValueKind.Array => value.GetArrayLength() == 0,
        _ => false,
    };
}
