using DemoApp.Cli;
using DemoApp.Features.Mcp.Tools;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Files;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Mcp;

[CiTier]
public sealed class HistoryToolsTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-history-");

    /// <summary>The application is never started, so it never reads the stored operations.</summary>
    [Fact]
    public async Task List_BeforeTheStoredOperationsAreRead_IsRefusedOnlyWhileItWouldBeEmpty()
    {
        string[] settings =
        [
            "--applicationName=DemoApp", "--Urls=http://127.0.0.1:0", "--Lab:KubernetesPort=0", "--Lab:TestdbPort=0",
            $"--Lab:DataDirectory={folder.FullName}",
        ];
        await using var app = Program.Build(new StartOptions(AppFolders.Find(AppContext.BaseDirectory), settings, Room: false));
        var tools = ActivatorUtilities.CreateInstance<HistoryTools>(app.Services);

        var refusal = Assert.Throws<OperationRefusedException>(() => tools.Operations());
        Assert.EndsWith("yet. Try again in a few seconds.", refusal.Message, StringComparison.Ordinal);

        app.Services.GetRequiredService<OperationLog>().Learn(
            new("known", new ResetKind(), OperationStatus.Running, ["demo-clustera"], DateTimeOffset.UnixEpoch, null, "anna", [], ""));

        Assert.Equal(["known"], tools.Operations().Select(operation => operation.Id));
    }

    public void Dispose() => folder.Delete(recursive: true);
}
