using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Store;

namespace DemoApp.Lab.KubeApi.Discovery;

/// <summary>Converts the OpenAPI v3 document to v2 JSON, which client generators read.</summary>
internal static class OpenApiV2Json
{
    private const string V3ReferencePrefix = "#/components/schemas/";
    private const string V2ReferencePrefix = "#/definitions/";

    public static JsonObject Create(IEnumerable<ResourceType> types)
    {
        var document = OpenApiDocument.Of([.. types]);
        var paths = new JsonObject();
        foreach (var (path, item) in (JsonObject)document["paths"]!)
        {
            paths[path] = new JsonObject(((JsonObject)item!).Where(part => part.Value is JsonObject)
                .Select(part => KeyValuePair.Create(part.Key, (JsonNode?)ToV2Operation((JsonObject)part.Value!))));
        }
        return new JsonObject
        {
            ["swagger"] = "2.0",
            ["info"] = document["info"]!.DeepClone(),
            ["paths"] = paths,
            ["definitions"] = WithV2References(document["components"]!["schemas"]!),
        };
    }

    /// <summary>In v2, type and schema sit directly on a parameter or response, and the request body is a parameter.</summary>
    private static JsonObject ToV2Operation(JsonObject operation)
    {
        var converted = new JsonObject(operation.Where(part => part.Key is not ("parameters" or "requestBody" or "responses"))
            .Select(part => KeyValuePair.Create(part.Key, part.Value?.DeepClone())));
        var parameters = new JsonArray();
        foreach (var parameter in (operation["parameters"] as JsonArray ?? []).OfType<JsonObject>())
        {
            var flat = new JsonObject(
                parameter.Where(part => part.Key != "schema").Select(part => KeyValuePair.Create(part.Key, part.Value?.DeepClone())));
            flat["type"] = parameter["schema"]?["type"]?.DeepClone() ?? "string";
            parameters.Add(flat);
        }
        if (operation["requestBody"] is { } body)
        {
            parameters.Add(new JsonObject { ["name"] = "body", ["in"] = "body", ["required"] = true, ["schema"] = ContentSchema(body) });
        }
        converted["parameters"] = parameters;
        converted["responses"] = new JsonObject((operation["responses"] as JsonObject ?? []).Select(response => KeyValuePair.Create(
            response.Key,
            (JsonNode?)new JsonObject
            {
                ["description"] = response.Value?["description"]?.DeepClone() ?? "OK",
                ["schema"] = ContentSchema(response.Value),
            })));
        return converted;
    }

    private static JsonNode ContentSchema(JsonNode? bodyOrResponse) =>
        (bodyOrResponse?["content"] as JsonObject)?.FirstOrDefault().Value?["schema"] is { } schema ? WithV2References(schema)
            : new JsonObject { ["type"] = "object" };

    private static JsonNode WithV2References(JsonNode schema)
    {
        var copy = schema.DeepClone();
        var pending = new Stack<JsonNode?>([copy]);
        while (pending.TryPop(out var node))
        {
            if (node is JsonObject obj)
            {
                if (obj["$ref"] is JsonValue reference && reference.TryGetValue<string>(out var name))
                {
                    obj["$ref"] = name.Replace(V3ReferencePrefix, V2ReferencePrefix, StringComparison.Ordinal);
                }
                obj.ToList().ForEach(part => pending.Push(part.Value));
            }
            else if (node is JsonArray items)
            {
                items.ToList().ForEach(pending.Push);
            }
        }
        return copy;
    }
}
