using System.Net;
using System.Net.Sockets;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>It says what it started, or in one line why it cannot; and Ctrl-C ends it in good order.</summary>
public sealed class StartAndStopTests
{
    [Fact]
    public async Task Start_FreePorts_PrintsEveryAddressOneNeeds_AndEachWorksAtOnce()
    {
        await using var program = DemoProgram.Launch();
        await program.BannerAsync();

        var exec = program.KubectlAsync("exec", "demo-clustera-0", "--", "rladmin", "status");
        var logs = program.KubectlAsync("logs", "demo-clustera-0");
        Assert.Contains("testdb", (await exec).Succeeded().Output, StringComparison.Ordinal);
        Assert.NotEqual("", (await logs).Succeeded().Output.Trim());
        Assert.Equal(2, program.TestdbPorts.Count);
        Assert.Contains(program.Kubeconfig, program.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("is not a setting", program.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("×", program.Output, StringComparison.Ordinal);
        Assert.Contains("KUBECONFIG=", program.Output, StringComparison.Ordinal);
        Assert.StartsWith(program.Address.ToString(), program.SignInLink, StringComparison.Ordinal);
        Assert.Contains($"{program.Address}sites/demo-clusterb", program.Output, StringComparison.Ordinal);
        foreach (var path in new[] { "/admin", "/livez", "/readyz", "/health", "/version", "/metrics", "/swagger/index.html", "/api/v1/clusters", "/api/v1/live" })
        {
            Assert.True(await program.StatusAsync(path) == 200, path);
        }
        Assert.Equal(0, await program.InterruptAsync());
    }

    [Fact]
    public async Task Start_IntoAnOutage_NamesTheBrokenClusterAndItsRepair()
    {
        await using var before = await DemoProgram.StartAsync();
        await before.DoAsync(Requests.Break);
        await before.InterruptAsync();

        await using var after = await DemoProgram.RestartAsync(before, DemoProgram.Launch);

        Assert.Matches(@"× demo-clustera: .*\s+Repair it .* rladmin recover all", after.Output);
        Assert.DoesNotContain("× demo-clusterb", after.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Break_RightAfterTheBanner_IsReported()
    {
        await using var program = DemoProgram.Launch();
        await program.BannerAsync();

        (await program.BreakByKubectlAsync()).Succeeded();

        await Until.SeenAsync(
            "a report of the break", () => program.PageAsync("/api/v1/report"),
            report => report.Status == 200 && report.Body.Contains("spec.clusterRecovery is set", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Start_InterruptedAtOnce_EndsInTime()
    {
        await using var program = DemoProgram.Launch();
        await program.BannerAsync();

        Assert.Equal(0, await program.InterruptAsync());
    }

    [Theory]
    [InlineData("--Lab:Clusters=9", "Lab:Clusters")]
    [InlineData("--Lab:Pace=fast", "Lab:Pace")]
    [InlineData("--Lab:KubernetesPort=70000", "Lab:KubernetesPort")]
    [InlineData("--Testdb:Deadline=soon", "Testdb:Deadline")]
    public async Task Start_BadSetting_SaysInOneLineWhichAndFails(string setting, string named) =>
        await FailsWithOneLineAsync(DemoProgram.Host("0.1", setting), named);

    [Fact]
    public async Task Start_TestdbPortTaken_SaysInOneLineWhichAndFails()
    {
        using var other = Take();
        await FailsWithOneLineAsync(DemoProgram.Launch("0.1", $"--Lab:TestdbPort={PortOf(other)}"), "Lab:TestdbPort");
    }

    [Fact]
    public async Task Start_KubernetesPortTaken_SaysInOneLineWhichAndFails()
    {
        using var other = Take();
        await FailsWithOneLineAsync(DemoProgram.Launch("0.1", $"--Lab:KubernetesPort={PortOf(other)}"), "Lab:KubernetesPort");
    }

    [Fact]
    public async Task Start_ShopPortTaken_SaysInOneLineWhichAndFails()
    {
        using var other = Take();
        await FailsWithOneLineAsync(DemoProgram.Launch("0.1", $"--Urls=http://127.0.0.1:{PortOf(other)}"), "Urls");
    }

    [Fact]
    public async Task Start_FolderThatCannotBe_SaysInOneLineWhichAndFails()
    {
        // A folder below a file: unwritable for root as well.
        var file = Path.GetTempFileName();
        await FailsWithOneLineAsync(DemoProgram.Host("0.1", $"--Lab:DataDirectory={Path.Combine(file, "lab")}"), "Lab:DataDirectory");
        File.Delete(file);
    }

    [Fact]
    public async Task Start_BeyondLoopbackWithoutPasscode_SaysInOneLineAndFails() =>
        await FailsWithOneLineAsync(DemoProgram.Launch("0.1", "--Urls=http://0.0.0.0:0", "--Presenter:Passcode="), "Presenter:Passcode");

    [Theory]
    [InlineData("--Clusters:0:Context=nowhere", "Clusters:0 (a) cannot be reached: there is no kubeconfig. Set Kubeconfig here, or KUBECONFIG")]
    [InlineData("--Clusters:0:Kubeconfig=/nowhere/config", "Clusters:0:Kubeconfig is '/nowhere/config', but there is no such file")]
    [InlineData("--Clusters:0:Kubeconfig=/dev/null", "Clusters:0 (a) cannot be reached")]
    public async Task Start_ClusterWithoutAKubeconfig_SaysInOneLineWhichAndFails(string setting, string said) =>
        await FailsWithOneLineAsync(DemoProgram.Host("0.1", "--Clusters:0:Name=a", "--Clusters:0:Testdb=127.0.0.1:1", setting), said);

    [Fact]
    public async Task Lab_ThatCannotRun_SaysWhyInTheLastLineAndFails()
    {
        PathTools.Require("sh");
        // A port that is bound and does not listen refuses connections.
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var kubeconfig = Path.GetTempFileName();
        await File.WriteAllTextAsync(kubeconfig, $$$"""
            apiVersion: v1
            kind: Config
            clusters:
            - {name: a, cluster: {server: "http://127.0.0.1:{{{PortOf(closed)}}}"}}
            - {name: b, cluster: {server: "http://localhost:{{{PortOf(closed)}}}"}}
            contexts:
            - {name: a, context: {cluster: a, user: me}}
            - {name: b, context: {cluster: b, user: me}}
            users:
            - {name: me, user: {token: t}}
            """, TestContext.Current.CancellationToken);
        await using var program = DemoProgram.LaunchWithin(["sh", "-c", "exec \"$@\" 2>&1", "sh"], $"--Lab:Kubeconfig={kubeconfig}");

        Assert.Equal(1, await program.ExitAsync());

        File.Delete(kubeconfig);
        await Until.SeenAsync(
            "the reason as the last line", () => program.Output.TrimEnd().Split('\n')[^1],
            last => last.StartsWith("DemoApp has stopped, because its lab cannot run: Lab:Kubeconfig", StringComparison.Ordinal));
    }

    private static async Task FailsWithOneLineAsync(DemoProgram program, string named)
    {
        await using (program)
        {
            var code = await program.ExitAsync();
            await Until.TrueAsync("a line", () => program.Output.Length > 0);
            var said = program.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
            Assert.NotEqual(0, code);
            Assert.True(said.Length == 1 && said[0].Contains(named, StringComparison.Ordinal), $"One line naming {named} was due, but it said:\n{program.Output}");
        }
    }

    private static Socket Take()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        // The federated service and the further clusters count up from it.
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        socket.Listen();
        return socket;
    }

    private static int PortOf(Socket socket) => ((IPEndPoint)socket.LocalEndPoint!).Port;
}
