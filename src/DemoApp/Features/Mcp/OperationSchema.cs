using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using ModelContextProtocol.Server;

namespace DemoApp.Features.Mcp;

/// <summary>Adds what the kinds of operations declare to the tools that name them. Attributes can only hold constants.</summary>
internal static class OperationSchema
{
    public static McpServerTool Describe(McpServerTool tool)
    {
        var schema = JsonSerializer.SerializeToNode(tool.ProtocolTool.InputSchema)!;
        if (schema["properties"]?["operation"] is not null)
        {
            var operation = schema["properties"]!["operation"] = new JsonObject { ["type"] = "object" };
            tool.ProtocolTool.Description += $"\n\nKinds of operations:\n{OperationKinds.Manual}";
            var kinds = OperationKinds.All.Select(kind => $"{kind} ({string.Join(", ", kind.Fields.Select(field => field.Name))})");
            var choice = Choice(
                $"What to do. The kinds and their fields: {string.Join(", ", kinds)}.", OperationKinds.All.Select(kind => kind.Name));
            operation["properties"] = new JsonObject(
                OperationKinds.Fields.Select(field => KeyValuePair.Create(field.Name, (JsonNode?)Describe(field)))
                    .Prepend(new("kind", choice)));
        }
        else if (schema["properties"]?["kind"] is not null)
        {
            var causes = string.Join(' ', Causes.All.Select(cause => $"{cause.Kind}: {cause.Title}."));
            schema["properties"]!["kind"] = Choice($"A finding without it is incomplete. {causes}", Causes.All.Select(one => one.Kind));
        }

        tool.ProtocolTool.InputSchema = JsonSerializer.SerializeToElement(schema);
        return tool;
    }

    private static JsonObject Choice(string description, IEnumerable<string> kinds) => new()
    {
        ["type"] = "string",
        ["description"] = description,
        ["enum"] = new JsonArray([.. kinds.Select(kind => JsonValue.Create(kind))]),
    };

    private static string GetScalarType(Type type) => Type.GetTypeCode(type) switch
    {
        TypeCode.Int32 => "integer",
        TypeCode.Boolean => "boolean",
        _ => "string",
    };

    /// <summary>Allows no null, because a caller can simply omit the field.</summary>
    private static JsonObject Describe(OperationField field)
    {
        var type = Nullable.GetUnderlyingType(field.Type) ?? field.Type;
        var isList = type == typeof(IReadOnlyList<string>);
        // An assistant could copy the name from the plan, but a person is meant to accept the risk.
        var description = field.Name == "confirm" ? $"{field.Description} Ask the user first." : field.Description;
        var schema = new JsonObject
        {
            ["type"] = isList ? "array" : GetScalarType(type),
            ["description"] = description,
        };
        if (isList)
        {
            schema["items"] = new JsonObject { ["type"] = "string" };
        }

        return schema;
    }
}
