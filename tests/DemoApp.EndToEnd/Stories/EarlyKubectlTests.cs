using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>A script that runs kubectl as soon as there is a kubeconfig, before the controllers and the shop have started.</summary>
public sealed class EarlyKubectlTests
{
    [Fact]
    public async Task Exec_BeforeTheControllersRun_WaitsForThem()
    {
        await using var program = await LaunchAsync();

        var answer = await program.KubectlAsync("exec", "demo-clustera-0", "--", "rladmin", "status");

        Assert.Contains("testdb", answer.Succeeded().Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Logs_BeforeTheControllersRun_WaitForThem()
    {
        await using var program = await LaunchAsync();

        var answer = await program.KubectlAsync("logs", "demo-clustera-0");

        Assert.NotEqual("", answer.Succeeded().Output.Trim());
    }

    [Fact]
    public async Task Break_BeforeTheClusterIsWatched_IsReported()
    {
        await using var program = await LaunchAsync();

        (await program.BreakByKubectlAsync()).Succeeded();

        await program.BannerAsync();
        program.Http.BaseAddress = program.Address;
        await Until.SeenAsync(
            "a report of the break", () => program.PageAsync("/api/v1/report"),
            report => report.Status == 200 && report.Body.Contains("spec.clusterRecovery is set", StringComparison.Ordinal));
    }

    private static async Task<DemoProgram> LaunchAsync()
    {
        var program = DemoProgram.Launch();
        await Until.TrueAsync("the kubeconfig", () => File.Exists(program.Kubeconfig) || program.Process.HasExited, () => program.Output);
        return program;
    }
}
