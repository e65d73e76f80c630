using System.Text.Json.Nodes;

namespace DemoApp.EndToEnd.Running;

/// <summary>Compares responses with the OpenAPI document. Unlike a validator, it also reports a field that the document lacks.</summary>
internal sealed class OpenApiSchemas(JsonNode document)
{
    /// <summary>Returns the schema of a successful JSON response, or null if the document has no such call.</summary>
    public JsonNode? FindResponseSchema(string method, string path, int status)
    {
        var segments = path.Split('/');
        var calls = document["paths"]![path] ?? document["paths"]!.AsObject().FirstOrDefault(template => Matches(template.Key)).Value;
        return calls?[method.ToLowerInvariant()]?["responses"]?[$"{status}"]?["content"]?["application/json"]?["schema"];

        bool Matches(string template) => template.Split('/') is var parts && parts.Length == segments.Length
            && parts.Zip(segments).All(pair => pair.First == pair.Second || pair.First.StartsWith('{'));
    }

    public IEnumerable<string> FindViolations(JsonNode? value, JsonNode schema, string place)
    {
        if (schema is JsonObject { Count: 0 })
        {
            // An empty schema allows any value.
            return [];
        }
        if (value is null)
        {
            var isNullable = (schema["nullable"] ?? schema["oneOf"]?[1]?["nullable"]) is not null;
            return isNullable ? [] : [$"{place} is null"];
        }
        if ((schema["allOf"]?[0] ?? schema["oneOf"]?[0] ?? schema)["$ref"] is { } reference)
        {
            schema = document["components"]!["schemas"]![$"{reference}".Split('/')[^1]]!;
        }

        return value switch
        {
            JsonArray items => items.SelectMany(item => FindViolations(item, schema["items"]!, $"{place}[]")),
            JsonObject fields => FindFieldViolations(fields, schema, place),
            _ => [],
        };
    }

    private List<string> FindFieldViolations(JsonObject fields, JsonNode schema, string place)
    {
        var required = schema["required"]?.AsArray().GetValues<string>() ?? [];
        List<string> violations = [.. required.Where(name => !fields.ContainsKey(name)).Select(name => $"{place}.{name} is missing")];
        foreach (var (name, field) in fields)
        {
            if ((schema["properties"]?[name] ?? schema["additionalProperties"]) is JsonObject described)
            {
                violations.AddRange(FindViolations(field, described, $"{place}.{name}"));
            }
            else
            {
                violations.Add($"{place}.{name} is not in the document");
            }
        }
        return violations;
    }
}
