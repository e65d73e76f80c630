using System.Text.Json.Nodes;
using DemoApp.Features.Operations;
using Microsoft.Extensions.AI;

namespace DemoApp.Features.Mcp;

/// <summary>Adds descriptions to the JSON schema of <see cref="OperationRequest"/> in the tools that take one.</summary>
internal static class OperationSchema
{
    private static readonly Dictionary<string, string> Descriptions = new(StringComparer.Ordinal)
    {
        ["kind"] = $"What to do. With the fields that each kind accepts: {string.Join(", ", OperationKinds.Names.Select(WithFields))}.",
        ["clusters"] = "Names of clusters, for break (those to break), federate and unfederate (those whose pages change).",
        ["cluster"] = "Name of one cluster, for repair, route, killPods, scale and story.",
        ["service"] = "For route: testdb, testdb-federated or group.",
        ["pods"] = "For killPods: how many database pods to delete: 1, 2, or as many as there are.",
        ["nodes"] = "For scale: an odd number from 3.",
        ["confirm"] = "Only to break the last healthy cluster: its name again. Ask the user first.",
        ["timeLimit"] = "For break: heal by itself after this time, in seconds or as a duration such as PT2M. Needs then.",
        ["then"] = "For break with timeLimit: repair or federate.",
        ["pause"] = "For story: the pause between two acts, in seconds or as a duration such as PT20S.",
        ["repeat"] = "For story: true to begin again after the last act, until it is cancelled.",
        ["rehearsal"] = "For story: true to learn at its end what would work on a stage.",
    };

    public static JsonNode Describe(AIJsonSchemaCreateContext context, JsonNode schema)
    {
        if (context.TypeInfo.Type == typeof(OperationRequest) && schema["properties"] is JsonObject fields)
        {
            foreach (var (name, description) in Descriptions.Where(field => fields.ContainsKey(field.Key)))
            {
                // Drops "null" from the allowed types, because a caller can simply omit the field.
                var type = (fields[name] as JsonObject)?["type"] is JsonArray types ? types[0]!.GetValue<string>() : "string";
                var items = type == "array" ? new JsonObject { ["type"] = "string" } : null;
                fields[name] = new JsonObject { ["type"] = type, ["description"] = description };
                if (items is not null)
                {
                    fields[name]!["items"] = items;
                }
            }
            fields["kind"]!["enum"] = new JsonArray([.. OperationKinds.Names.Select(name => JsonValue.Create(name))]);
        }
        return schema;
    }

    private static string WithFields(string kind) => $"{kind} ({string.Join(", ", OperationKinds.Of(new(kind)).Fields)})";
}
