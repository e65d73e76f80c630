using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>The browser's modules are checked against committed types, which must describe this server.</summary>
[Collection(Labs.Clients)]
public sealed class BrowserTypesTests(SharedLab shared) : SharedLabTests(shared)
{
    private static readonly string Folder = Path.Combine(Repository.Root, "tests", "js-openapi");

    [Fact]
    public async Task CommittedTypes_ComparedWithTheOpenApiDocument_AreUpToDate()
    {
        if (!Directory.Exists(Path.Combine(Folder, "node_modules", "openapi-typescript")))
        {
            MissingTool.Skip("openapi-typescript is not installed; run npm ci in tests/js-openapi");
        }

        string[] arguments = [Path.Combine(Folder, "types.mjs"), $"{Lab.Address}", "--check"];
        var answer = await Tool.RunAsync("node", arguments, TimeSpan.FromMinutes(1));

        // The script's error names the command that regenerates the types.
        answer.Succeeded();
    }
}
