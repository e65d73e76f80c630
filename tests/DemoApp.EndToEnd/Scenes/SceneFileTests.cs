using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Scenes;

[Collection(typeof(SceneDefinition))]
public sealed class SceneFileTests(SceneFixture scenes)
{
    private static readonly string[] Names = [.. Screens.All.Select(screen => screen.Scene).Distinct()];

    [Fact]
    public async Task Scenes_FitTheOpenApiDocument()
    {
        var lab = await scenes.GetLabAsync();
        var schemas = new OpenApiSchemas(JsonNode.Parse((await lab.PageAsync("/swagger/v1/swagger.json")).Body)!);
        SortedSet<string> violations = [];

        foreach (var (text, response) in Names.SelectMany(name => Scene.Load(name).Responses.Values).SelectMany(responses => responses))
        {
            var call = Call.Parse(text);
            // The document describes the plan that validateOnly returns under a path of its own.
            var path = call.Url.Replace("?validateOnly=true", "/plan", StringComparison.Ordinal).Split('?')[0];
            if (schemas.FindResponseSchema(call.Method, path, response.Status) is { } schema)
            {
                violations.UnionWith(schemas.FindViolations(response.Body, schema, call.Path));
            }
            else if (response.Status < 400 && call.Path.StartsWith("/api/", StringComparison.Ordinal))
            {
                violations.Add($"{call.Method} {call.Path} has no response {response.Status} in the document");
            }
        }

        Assert.True(violations.Count == 0, $"The scenes are older than the API. Run: {Scene.RecordCommand}\n{string.Join('\n', violations)}");
    }

    [Fact]
    public void Folder_HasOnlyTheFilesOfTheScreens_AndAtMostTwoMegabytes()
    {
        var files = new DirectoryInfo(Scene.Folder).GetFiles("*", SearchOption.AllDirectories);
        string[] needed = [.. Names.Select(name => $"{name}.json.br"), .. Screens.All.Select(screen => $"{screen.Name}.yml")];

        Assert.Equal(needed.Order(), files.Select(file => Path.GetRelativePath(Scene.Folder, file.FullName)).Order());
        Assert.InRange(files.Sum(file => file.Length), 0, 2_000_000);
    }
}
