using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>Compares the committed scenes with the OpenAPI document of today's program.</summary>
internal static class SceneApiCheck
{
    /// <returns>For each scene that has to be recorded again, the reasons.</returns>
    public static async Task<Dictionary<string, string[]>> FindOutdatedAsync(DemoProgram program)
    {
        var schemas = new OpenApiSchemas(JsonNode.Parse((await program.PageAsync("/swagger/v1/swagger.json")).Body)!);
        return Screens.SceneNames.Select(name => (Name: name, Reasons: FindViolations(name, schemas).Distinct().ToArray()))
            .Where(scene => scene.Reasons.Length > 0).ToDictionary();
    }

    private static List<string> FindViolations(string name, OpenApiSchemas schemas)
    {
        if (!Scene.Exists(name))
        {
            return [$"{name} has not been recorded"];
        }

        List<string> violations = [];
        foreach (var (text, response) in Scene.Load(name).Responses.Values.SelectMany(responses => responses))
        {
            var call = Call.Parse(text);
            // The document describes the plan that validateOnly returns under a path of its own.
            var path = call.Url.Replace("?validateOnly=true", "/plan", StringComparison.Ordinal).Split('?')[0];
            if (schemas.FindResponseSchema(call.Method, path, response.Status) is { } schema)
            {
                violations.AddRange(schemas.FindViolations(response.Body, schema, call.Path));
            }
            else if (response.Status < 400 && call.Path.StartsWith("/api/", StringComparison.Ordinal))
            {
                violations.Add($"{call.Method} {call.Path} has no response {response.Status} in the document");
            }
        }
        return violations;
    }
}
