using System.Net;
using DemoApp.Cli;
using DemoApp.Features.Monitoring.Probes;
using DemoApp.Platform.Files;
using Microsoft.AspNetCore.Builder;
using Xunit;

namespace DemoApp.Tests.Features.Monitoring;

/// <summary>These programs print no banner, so only the test starts their warm-up.</summary>
[CiTier]
public sealed class ReadinessTests : IAsyncDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-ready-").FullName;
    private WebApplication app = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await app.StopAsync(CancellationToken.None);
        await app.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task Replica_WhoseDatabaseIsNotKnownToBeDown_IsReadyOnlyAfterItsWarmUp()
    {
        await StartAsync("--Lab:KubernetesPort=0", "--Lab:TestdbPort=0", $"--Lab:DataDirectory={folder}", "--Testdb:ProbeLimit=30s");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await ProbeAsync());

        await ShopWarmUp.RunAsync(app);

        Assert.Equal(HttpStatusCode.OK, await ProbeAsync());
    }

    [Fact]
    public async Task Replica_WhoseDatabaseIsDown_IsReadyWithoutItsWarmUp()
    {
        await StartAsync(
            "--Clusters:0:Name=a", "--Clusters:0:Kubernetes=false", $"--Clusters:0:Testdb=127.0.0.1:{FreePort.Next()}",
            $"--Report:Directory={folder}");

        await Until.SeenAsync("200 of /readyz", ProbeAsync, (HttpStatusCode status) => status == HttpStatusCode.OK);
    }

    private Task StartAsync(params string[] settings)
    {
        string[] arguments = ["--applicationName=DemoApp", "--Urls=http://127.0.0.1:0", .. GenerousLimits.Arguments, .. settings];
        app = Program.Build(new StartOptions(AppFolders.Find(AppContext.BaseDirectory), arguments, Room: false));
        return app.StartAsync(Ct);
    }

    private async Task<HttpStatusCode> ProbeAsync()
    {
        using var http = new HttpClient();
        using var response = await http.GetAsync(new Uri($"{app.Urls.First()}/readyz"), Ct);
        return response.StatusCode;
    }
}
