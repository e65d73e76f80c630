using System.Runtime.InteropServices;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary><c>--tls</c>, and what <c>--sentinel</c> does besides its verdicts, which <see cref="SentinelTests"/> has.</summary>
[StartsEarly]
[FullTier("Each case starts the program with another runtime, client or set of Sentinels.")]
public sealed class SentinelAndTlsCommandTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-tls-");
    private readonly AppTestCommand test = new();

    public SentinelAndTlsCommandTests() => PathTools.Require("redis-cli", "redis-server");

    public void Dispose() => folder.Delete(true);

    [Theory]
    [InlineData("node")]
    [InlineData("python")]
    [InlineData("dotnet")]
    [InlineData("dotnet", "localhost:6379")]
    public async Task Service_TrustsTheProxy_ByItsEnvironmentAlone(string runtime, string ownAddress = "")
    {
        test.Environment["ConnectionStrings__redis"] = ownAddress;
        test.Environment["TRUTH"] = Path.Combine(folder.FullName, "log");
        string[] command = runtime switch
        {
            "node" => [PathTools.Find("node"), Path.Combine(Repository.Root, "examples", "node", "server.mjs")],
            "python" => [CondaTools.Find("python3"), Path.Combine(Repository.Root, "examples", "python", "server.py")],
            _ => ["dotnet", FrameworkTests.DotNetFrameworks, "orders"],
        };

        var answer = await test.RunAsync(
        [
            "--tls", "-X", runtime == "dotnet" ? "GET" : "POST", "--url", test.Url, "--scenario", "node-failure", "--max-wait", "20s",
            "--back-within", "20s", "--", .. command,
        ]);

        Assert.True(answer.ExitCode == 0, answer.Output + answer.Error);
    }

    [Theory]
    [InlineData("--verbose", "--tls INCR visits", "begins a TLS handshake. Add --tls.")]
    [InlineData("--tls", "INCR visits", "connects without TLS.")]
    [InlineData("--tls", "--tls --cacertdir /etc INCR visits", "that it trusts the CA in REDIS_CA_FILE")]
    [InlineData("--verbose", "SENTINEL get-master-addr-by-name mymaster", "Add --sentinel")]
    [InlineData("--sentinel", "INCR visits", "sent INCR to a Sentinel, and never asked for the master")]
    public async Task Client_ThatExpectsAnotherKindOfRedis_IsToldBeforeTheTimeout(string option, string arguments, string message)
    {
        var answer = await test.RunAsync(
            option, "--start-timeout", "1h", "--", "sh", "-c", $"while sleep 0.5; do redis-cli -p $REDIS_PORT {arguments}; done");

        Assert.True(answer.ExitCode == 2 && answer.Error.Contains(message, StringComparison.Ordinal), answer.Output + answer.Error);
    }

    // This client sends neither SENTINEL to a plain Redis nor its work to a Sentinel, so only its handshake shows what it expects.
    [Theory]
    [InlineData("--verbose", "serviceName=mymaster", "Add --sentinel")]
    [InlineData("--sentinel", "abortConnect=false", "leave out --sentinel")]
    public async Task StackExchangeRedis_ThatExpectsAnotherKindOfRedis_IsToldTheFlag(string option, string setting, string message)
    {
        test.Environment["TRUTH"] = Path.Combine(folder.FullName, "log");
        var service = $"ConnectionStrings__redis=127.0.0.1:$REDIS_PORT,{setting} exec dotnet '{FrameworkTests.DotNetFrameworks}' orders";

        var answer = await test.RunAsync(option, "--start-timeout", "1h", "--url", test.Url, "--", "sh", "-c", service);

        Assert.True(answer.ExitCode == 2 && answer.Error.Contains(message, StringComparison.Ordinal), answer.Output + answer.Error);
    }

    [Fact]
    public async Task Sentinel_AtAFixedPort_CanBeAttachedTo_AndCtrlCEndsAllFiveProcesses()
    {
        var port = FreePort.Next();
        using var process = test.Start("--sentinel", "--port", $"{port}");
        using var lines = new Lines(process);
        await Until.TrueAsync(
            "the Sentinels", () => process.HasExited || lines.Text.Contains("Waiting for", StringComparison.Ordinal), () => lines.Text,
            TimeSpan.FromMinutes(3));
        var quorum = await Tool.RunAsync("redis-cli", ["-p", $"{port}", "SENTINEL", "CKQUORUM", "mymaster"]);
        var children = await Tool.RunAsync("sh", ["-c", $"grep -ls '^PPid:.{process.Id}$' /proc/[0-9]*/status"]);
        var servers = children.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.True(process.Signal(PosixSignal.SIGINT));
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.StartsWith("OK 3 usable", quorum.Output, StringComparison.Ordinal);
        Assert.Equal((2, 5), (process.ExitCode, servers.Length));
        Assert.DoesNotContain(servers, File.Exists);
    }
}
