using System.Text.Json;

namespace DemoApp.Tests.Platform.Fuzzing;

/// <summary>One operation of the OpenAPI document: all the fuzzer knows of the program.</summary>
/// <param name="Parameters">Names with the place they go to: path, query or header.</param>
/// <param name="Fields">Of the body's schema; empty where it takes none.</param>
internal sealed record OpenApiOperation(string Method, string Path, IReadOnlyList<(string Name, string In)> Parameters, IReadOnlyList<string> Fields)
{
    private static readonly string[] Methods = ["get", "post", "put", "patch", "delete", "head"];

    public bool Changes => Method is not ("GET" or "HEAD");

    public static IReadOnlyList<OpenApiOperation> Read(JsonElement document) =>
    [
        .. document.GetProperty("paths").EnumerateObject().SelectMany(path => path.Value.EnumerateObject()
            .Where(operation => Methods.Contains(operation.Name))
            .Select(operation => new OpenApiOperation(
                operation.Name.ToUpperInvariant(), path.Name, ParametersOf(path.Value).Concat(ParametersOf(operation.Value)).ToArray(),
                FieldsOf(document, operation.Value)))),
    ];

    private static IEnumerable<(string, string)> ParametersOf(JsonElement of) => of.TryGetProperty("parameters", out var parameters)
        ? parameters.EnumerateArray().Select(one => (one.GetProperty("name").GetString()!, one.GetProperty("in").GetString()!))
        : [];

    private static string[] FieldsOf(JsonElement document, JsonElement operation)
    {
        if (!operation.TryGetProperty("requestBody", out var body)
            || !body.GetProperty("content").TryGetProperty("application/json", out var json) || !json.TryGetProperty("schema", out var schema))
        {
            return [];
        }
        if (schema.TryGetProperty("$ref", out var reference))
        {
            schema = document;
            foreach (var part in reference.GetString()!.Split('/').Skip(1))
            {
                schema = schema.GetProperty(part);
            }
        }
        return schema.TryGetProperty("properties", out var properties) ? [.. properties.EnumerateObject().Select(field => field.Name)] : [];
    }
}
