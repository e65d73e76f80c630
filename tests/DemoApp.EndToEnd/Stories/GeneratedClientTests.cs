using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Generates clients from the OpenAPI document, and runs tests/js-openapi and examples/api-client with them.</summary>
[Collection(Labs.Clients)]
[FullTier("It generates and compiles clients with other people's tools.")]
public sealed class GeneratedClientTests(SharedLab shared) : SharedLabTests(shared)
{
    private static readonly string Folder = Path.Combine(Repository.Root, "tests", "js-openapi");
    private static readonly string Packages = Path.Combine(Folder, "node_modules");
    private static readonly string Generated = Path.Combine(Folder, "generated");

    [Fact]
    public async Task Client_GeneratedFromTheDocument_CompilesUnderStrict_AndBreaksFederatesAndRepairs()
    {
        if (!Directory.Exists(Path.Combine(Packages, "openapi-typescript")))
        {
            MissingTool.Skip("openapi-typescript is not installed; run npm ci in tests/js-openapi");
        }

        await NodeAsync(
            Path.Combine(Packages, "openapi-typescript", "bin", "cli.js"), $"{Lab.Address}swagger/v1/swagger.json",
            "--output", Path.Combine(Generated, "api.d.ts"));
        await NodeAsync(Path.Combine(Packages, "typescript", "bin", "tsc"), "--project", Folder);
        var output = await NodeAsync("--test", "--test-reporter=tap", Path.Combine(Generated, "client.test.js"));

        Assert.Matches(@"(?m)^# pass 1", output);
    }

    [Fact]
    public async Task CSharpClient_GeneratedByNSwagAtItsDefaults_BreaksFederatesAndRepairs_AndFollowsTheHub()
    {
        var project = Path.Combine(Repository.Root, "examples", "api-client");

        var output = await RunAsync("dotnet", "run", "--project", project, "--disable-build-servers");

        Assert.Matches("(?ms)^break: Succeeded.*^federate: Succeeded.*^repair: Succeeded.*^unfederate: Succeeded.*^report: ", output);
        Assert.Matches("(?ms)^demo-clustera is Broken.*^demo-clustera is Healthy", output);
    }

    private Task<string> NodeAsync(params string[] arguments) => RunAsync("node", arguments);

    private async Task<string> RunAsync(string program, params string[] arguments)
    {
        Dictionary<string, string> environment = new() { ["DEMOAPP_URL"] = $"{Lab.Address}", ["DEMOAPP_PASSCODE"] = DemoProgram.Passcode };
        return (await Tool.RunAsync(program, arguments, TimeSpan.FromMinutes(10), environment)).Succeeded().Output;
    }
}
