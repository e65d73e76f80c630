using DemoApp.Features.Drill;
using DemoApp.Features.Reports.Runs;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Features.Drill;

[CiTier]
public sealed class DrillReportTests : IAsyncLifetime
{
    private readonly DefectiveApplication program = new();

    public async ValueTask InitializeAsync()
    {
        await program.InitializeAsync();
        await program.HealthyAsync();
    }

    public ValueTask DisposeAsync() => program.DisposeAsync();

    [Fact]
    public async Task Run_OfADrill_HasItsName_OnceTheDrillIsOver()
    {
        await program.StartAsync(new { kind = "drill", incident = 6 });
        await Until.SeenAsync("a running drill", () => program.ReadAsync("/api/v1/drill"), view => $"{view["status"]}" == "running");
        await Until.SeenAsync("its run", () => program.Get<RunBook>().Current, page => page is not null);
        var cluster = program.Get<DrillStore>().Last!.Setup.Cluster;
        Assert.DoesNotContain("busy day", $"{await program.ReadAsync("/api/v1/report")}", StringComparison.Ordinal);

        await program.StartAsync(new { kind = "reset" });

        var report = await Until.SeenAsync("its end", () => program.ReadAsync("/api/v1/report"), run => $"{run["status"]}" == "ended");
        Assert.Equal($"drill 6, “A busy day”, in {cluster}", $"{report["causeLabel"]}");
    }
}
