using System.Net;
using DemoApp.Tests.Architecture;
using DemoApp.Tests.Running;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.LabAdmin;

/// <summary>The end-to-end class of the same name compares a new lab with an unused one.</summary>
public sealed class NewLabTests : IDisposable
{
    private const string Address = "/api/v1/lab", Team = "--Workshop:Team=team-1";

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-new-lab-");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    [CiTier]
    public async Task Labs_TenInARow_LeaveOnlyTheLastInMemory()
    {
        await using var program = new StartedProgram(
        [
            "--applicationName=DemoApp", "--Urls=http://127.0.0.1:0", "--Lab:KubernetesPort=0", "--Lab:TestdbPort=0", "--Lab:Pace=0.05",
            $"--Lab:DataDirectory={folder.FullName}", $"--Presenter:Passcode={RunningApplication.Passcode}", Team,
        ]);
        using var http = await ConnectAsync(program);
        await WaitForAsync(http, "ok");
        var hostsOfOneLab = program.HostsInMemory;

        for (var round = 0; round < 10; round++)
        {
            using var response = await http.DeleteAsync(Address, Ct);
            Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
            // Every other request comes while the lab is still starting, as when the board repeats its call.
            await WaitForAsync(http, round % 2 == 0 ? ["ok"] : ["ok", "starting"]);
        }

        await WaitForAsync(http, "ok");
        await Until.SeenAsync($"{hostsOfOneLab} hosts in memory", CollectAndCount, count => count == hostsOfOneLab);

        int CollectAndCount()
        {
            GC.Collect();
            GC.WaitForPendingFinalizers();
            return program.HostsInMemory;
        }
    }

    [Fact]
    [CiTier]
    public async Task Lab_OfNoTeam_IsNotDeleted()
    {
        await using var lab = new RunningApplication();
        await lab.InitializeAsync();
        using var http = lab.Client(presenter: true);

        using var response = await http.DeleteAsync(Address, Ct);

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Contains("--team NAME", await response.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
        await WaitForAsync(http, "ok");
    }

    [Fact]
    public void DataDirectory_IsUsedOnlyWhereANewLabAccountsForIt()
    {
        string[] deleted = ["DrillEndpoints", "TimelineServices", "WorkshopEndpoints"];
        string[] keptOrOnlyRead = ["DrillHost", "HostingServices", "LabClusters", "ShopCookieKeys"];

        var users = Directory.EnumerateFiles(Path.Combine(WhoMayReachWhomTests.Root, "src", "DemoApp"), "*.cs", SearchOption.AllDirectories)
            .Where(file => File.ReadAllText(file).Contains("LabFolder.Of(", StringComparison.Ordinal))
            .Select(Path.GetFileNameWithoutExtension);

        var others = users.Except(deleted).Except(keptOrOnlyRead).ToList();
        Assert.True(others is [], $"Delete what {string.Join(", ", others)} stores in NewLabFiles.Complete, and list it here.");
    }

    public void Dispose() => folder.Delete(recursive: true);

    /// <summary>A method of its own, so that no variable of the test keeps the first host.</summary>
    private static async Task<HttpClient> ConnectAsync(StartedProgram program)
    {
        var server = (await program.HostAsync()).Services.GetRequiredService<IServer>();
        return new()
        {
            BaseAddress = new(server.Features.Get<IServerAddressesFeature>()!.Addresses.Single()),
            DefaultRequestHeaders = { Authorization = new("Bearer", RunningApplication.Passcode) },
        };
    }

    private static Task<string> WaitForAsync(HttpClient http, params string[] answers) => Until.SeenAsync("the new lab", async () =>
    {
        try
        {
            using var response = await http.GetAsync("/readyz", Ct);
            return await response.Content.ReadAsStringAsync(Ct);
        }
        catch (HttpRequestException e)
        {
            return e.Message;
        }
    }, text => answers.Contains(text));
}
