using System.Runtime.InteropServices;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary><c>demoapp test</c> with a worker, and when there is no verdict. <see cref="ExampleTests"/> has the services.</summary>
[StartsEarly]
public sealed class AppTestCommandTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-apptest-");
    private readonly AppTestCommand test = new();

    private static string Verdicts => Path.Combine(Repository.Root, "tests", "libraries", "verdicts.py");

    private string PidFile => Path.Combine(folder.FullName, "pid");

    /// <summary>The subshell exits at once, so its sleep has neither the command's environment nor its parent.</summary>
    private string[] WorkerWithOrphan =>
    [
        "sh", "-c", $"(env -i sleep 600 & echo $! >{PidFile}); TESTDB_PORT=$REDIS_PORT exec /usr/bin/python3 \"$0\"",
        Path.Combine(Repository.Root, "tests", "libraries", "cart-service.py"),
    ];

    public void Dispose() => folder.Delete(true);

    [Fact]
    [FullTier("It judges through faults in real time, at the default limits.")]
    public async Task WorkerWithTimeout_Passes_UntilCtrlC_WhichEndsItsChildren()
    {
        await Tool.RequireAsync("/usr/bin/python3", "-c", "import redis");
        using var process = test.Start(["--max-wait", "3s", "--scenario", "dead-connections,outage,slow", "--", .. WorkerWithOrphan]);
        using var lines = new Lines(process);
        await Until.TrueAsync(
            "the last scenario", () => process.HasExited || lines.Text.Contains("[3/3]", StringComparison.Ordinal), () => lines.Text,
            TimeSpan.FromMinutes(3));

        Assert.True(process.Signal(PosixSignal.SIGINT));
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);

        Assert.True(process.ExitCode == 2, lines.Text);
        Assert.Matches("NOT JUDGED  dead-connections +longest wait unknown, back after .*\n +Doubt: --max-wait was not checked", lines.Text);
        Assert.Matches(@"PASS +outage +longest wait \d", lines.Text);
        Assert.Contains("Interrupted.", lines.Text, StringComparison.Ordinal);
        var pid = (await File.ReadAllTextAsync(PidFile, TestContext.Current.CancellationToken)).Trim();
        Assert.DoesNotMatch("^[RSD]", (await Tool.RunAsync("sh", ["-c", $"cut -d' ' -f3 /proc/{pid}/stat"])).Output);
    }

    [Theory]
    [InlineData("0.01", "PASS  node-failure  longest wait unknown, back after ")]
    [InlineData("600", "FAIL  node-failure  longest wait unknown, not back after ")]
    [FullTier("It judges through faults in real time, at the default limits.")]
    public async Task WorkerThatBlocks_IsBackWithASingleCommand(string retryDelay, string verdict)
    {
        await Tool.RequireAsync("/usr/bin/python3", "-c", "import redis");
        const string worker = """
            import os, sys, time, redis
            jobs = redis.Redis.from_url(os.environ["REDIS_URL"])
            while True:
                try:
                    jobs.blpop("jobs")
                except redis.RedisError:
                    time.sleep(float(sys.argv[1]))
            """;

        var answer = await test.RunAsync("--scenario", "node-failure", "--", "/usr/bin/python3", "-c", worker, retryDelay);

        Assert.Contains(verdict, answer.Output + answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Worker_ThatNeedsAStream_IsNotTestedOnTestdb()
    {
        PathTools.Require("redis-cli");
        var answer = await test.RunAsync("--", "sh", "-c", "while sleep 0.2; do redis-cli -u $REDIS_URL XADD events '*' a 1; done");

        Assert.True(answer.ExitCode == 2, answer.Output + answer.Error);
        Assert.Matches("(?s)needs XADD, and testdb refuses that.*--server redis-server", answer.Error);
    }

    [Fact]
    public async Task Worker_AtAFixedPort_GetsItsCheck_AndSigterm()
    {
        PathTools.Require("redis-cli");
        var (port, farewell) = (FreePort.Next(), Path.Combine(folder.FullName, "farewell"));
        var worker = $"trap 'sleep 0.5; touch {farewell}; exit' TERM; while :; do redis-cli -p {port} INCR visits; sleep 0.1; done";

        var answer = await test.RunAsync(
            "--port", $"{port}", "--scenario", "node-failure,restart", "--back-within", "60s",
            "--check", "redis-cli -u $REDIS_URL EXISTS visits; [ $DEMOAPP_SCENARIO != restart ]", "--", "sh", "-c", worker);

        Assert.True(answer.ExitCode == 1, answer.Output + answer.Error);
        Assert.Matches(
            @"PASS  node-failure .*\nFAIL  restart .*\n +The check exited with code 1\.\n.*last output:\n +\| 1\n", answer.Output);
        Assert.True(File.Exists(farewell));
    }

    [Fact]
    [FullTier("It judges through faults in real time, at the default limits.")]
    public async Task RunningService_IsTested_AndLeftRunning()
    {
        var port = FreePort.Next();
        var environment = new Dictionary<string, string>(test.Environment) { ["REDIS_URL"] = $"redis://127.0.0.2:{port}" };
        using var service = Tool.Start(CondaTools.Find("python3"), [Verdicts, "store"], environment);
        try
        {
            var answer = await test.RunAsync(
                "--port", $"{port}", "--listen", "127.0.0.2", "--url", $"{test.Url}/{{id}}", "--scenario", "node-failure,cold-start",
                "--no-worker");

            Assert.True(answer.ExitCode == 2, answer.Output + answer.Error);
            Assert.Matches(
                "(?s)writes each {id}.*PASS {8}node-failure .*NOT JUDGED  cold-start .*must start the application", answer.Output);
            Assert.False(service.HasExited);
        }
        finally
        {
            service.Kill();
        }
    }

    [Fact]
    [FullTier("It judges through faults in real time, at the default limits.")]
    public async Task Checks_SeeTheFault_UntilTheyEnd_AndDataLossEmptiesTestdb()
    {
        PathTools.Require("redis-cli");
        const string during = "sleep 2; redis-cli -u $REDIS_URL SET marker 1 2>&1 | grep -E 'refused|^OOM' || exit 3";
        const string after = """[ "$(redis-cli -u $REDIS_URL GETSET marker $DEMOAPP_SCENARIO)" = "" ] || [ $DEMOAPP_SCENARIO = slow ]""";

        var answer = await test.RunAsync(
            "--url", test.Url, "--scenario", "out-of-memory,data-loss,slow", "--check-during", during, "--check", after,
            "--no-worker", "--", CondaTools.Find("python3"), Verdicts, "store");

        Assert.True(answer.ExitCode == 1, answer.Output + answer.Error);
        Assert.Matches(
            @"PASS  out-of-memory .*
.* × 503.*
 +No worker took what the application queued with RPUSH jobs.*--no-worker.*
 +Only counted: RPUSH jobs.*
PASS  data-loss .*
.*
.*
.*
FAIL  slow .*
 +The check during the fault exited with code 3\.",
            answer.Output);
    }

    [Fact]
    public async Task Application_ThatExitsDuringTheCheck_Fails()
    {
        PathTools.Require("redis-cli");
        var worker = $"echo $$ >{PidFile}; while :; do redis-cli -u $REDIS_URL INCR visits; sleep 0.1; done";

        var answer = await test.RunAsync(
            "--scenario", "node-failure", "--back-within", "60s", "--check", $"kill $(cat {PidFile})", "--", "sh", "-c", worker);

        Assert.True(answer.ExitCode == 1, answer.Output + answer.Error);
        Assert.Contains("was back, and exited with code 143", answer.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Application_ThatKeepsSendingARefusedCommand_IsToldBeforeTheTimeout()
    {
        PathTools.Require("redis-cli");
        var answer = await test.RunAsync(
            "--url", test.Url, "--start-timeout", "1h",
            "--", "sh", "-c", "while sleep 0.2; do redis-cli -u $REDIS_URL CLIENT TRACKING ON; done");

        Assert.True(answer.ExitCode == 2, answer.Output + answer.Error);
        Assert.Contains("does not get past CLIENT TRACKING, and testdb refuses that", answer.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Command_WithShellSyntax_IsToldToUseAShell() =>
        Assert.Contains("-- sh -c", (await test.RunAsync("--", "cd app && npm start")).Error, StringComparison.Ordinal);

    [Fact]
    public async Task ServiceThatOnlyConnects_DoesNotPass()
    {
        await Tool.RequireAsync("/usr/bin/python3", "-c", "import redis");
        const string service = """
            import os, http.server, redis
            redis = redis.Redis.from_url(os.environ["REDIS_URL"], client_name="cart")
            class Page(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    redis.info()
                    self.send_response(200)
                    self.end_headers()
            http.server.HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Page).serve_forever()
            """;

        var answer = await test.RunAsync("--url", test.Url, "--learn", "1s", "--", "/usr/bin/python3", "-c", service);

        Assert.True(answer.ExitCode == 2, answer.Output + answer.Error);
        Assert.Matches("(?s)serves, but sends no command to testdb.*The command's last output:.*GET /cart", answer.Error);
    }
}
