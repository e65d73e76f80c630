using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Deployment.Own;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Which Redis the commands of <c>demoapp test</c> use, and with which options.</summary>
public sealed class AddressTests : IDisposable
{
    /// <summary>It counts the requests to each path in every Redis that its arguments name, by a variable or as it is.</summary>
    private const string Service = """
        import os, sys, http.server, redis
        clients = [redis.Redis.from_url(os.environ.get(name, "redis://" + name), socket_timeout=1) for name in sys.argv[1:]]
        class Page(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                try:
                    for client in clients:
                        client.incr(self.path)
                    self.send_response(200)
                except redis.RedisError:
                    self.send_response(503)
                self.end_headers()
        http.server.HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Page).serve_forever()
        """;

    private const string Python = "/usr/bin/python3";

    private static readonly string[] OneScenario = ["--scenario", "node-failure", "--back-within", "60s", "--max-wait", "60s"];

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-address-");
    private readonly AppTestCommand test = new();

    public void Dispose() => folder.Delete(true);

    [Fact]
    public async Task Service_WithAnAddressInItsCode_IsStoppedAfterOneRequest()
    {
        using var own = await StartOwnRedisAsync();

        var answer = await test.RunAsync(
            "--url", test.Url, "--url", $"{test.Url}/items", "--", Python, "-c", Service, "REDIS_URL", own.Address);

        Assert.True(answer.ExitCode == 2, answer.Output + answer.Error);
        Assert.Matches($"(?s)is connected to {own.Address}, .*add --port {own.Address.Split(':')[1]}.*--allow {own.Address}", answer.Error);
        Assert.Equal("1\n\n", (await own.CallAsync("MGET", "/cart", "/cart/items")).Output);
    }

    [Fact]
    public async Task Worker_WhoseChildConnectsDuringAFault_StopsTheTest()
    {
        using var own = await StartOwnRedisAsync();
        var fault = PathOf("fault");
        var worker = $"until [ -e {fault} ]; do redis-cli -p $REDIS_PORT LPOP jobs; sleep 0.1; done; "
            + $"(redis-cli -u redis://{own.Address} BLPOP jobs 0 &); sleep 600";

        var answer = await test.RunAsync([.. OneScenario, "--check-during", $"touch {fault}; sleep 600", "--worker", worker]);

        Assert.True(answer.ExitCode == 2, answer.Output + answer.Error);
        Assert.Contains($"is connected to {own.Address}", answer.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("CACHE_URL", "--name", "shop", "It replaces the value from your CACHE_URL.", "0")]
    [InlineData("CACHE_URL", "--env", "CACHE_URL", "CACHE_URL is left as it is by --env", "1")]
    [InlineData("OWN", "--allow", "OWN", "of 127.0.0.1 are allowed by --allow", "1")]
    public async Task SecondRedis_IsUsedOnlyIfTheUserSaysSo_AndEachReportTells(
        string second, string option, string value, string line, string ownKeys)
    {
        using var own = await StartOwnRedisAsync();
        test.Environment["CACHE_URL"] = $"redis://{own.Address}";
        string[] files = [PathOf("junit.xml"), PathOf("report.html")];
        string[] arguments =
        [
            .. OneScenario, "--junit", files[0], "--report", files[1], "--url", test.Url, option, value,
            "--", Python, "-c", Service, "REDIS_URL", second,
        ];

        var answer = await test.RunAsync([.. arguments.Select(word => word == "OWN" ? own.Address : word)]);

        Assert.True(answer.ExitCode == 0, answer.Output + answer.Error);
        Assert.Equal(ownKeys, (await own.CallAsync("DBSIZE")).Output.Trim());
        Assert.All(files.Select(File.ReadAllText).Append(answer.Output), text => Assert.Contains(line, text, StringComparison.Ordinal));
    }

    /// <summary>The second server is no Redis process and has no usual port, like a port forward. Only the file gives it away.</summary>
    [Theory]
    [InlineData("false", 0)]
    [InlineData("true", 2)]
    public async Task SecondAddress_InDotEnv_IsReplaced_AndGuardedIfALoaderOverwritesIt(string overwrites, int exitCode)
    {
        const string service = """
            const file = util.parseEnv(fs.readFileSync(".env", "utf8"));
            const url = new URL(process.argv[1] === "true" ? file.BROKER_URL : process.env.BROKER_URL);
            (function connect() {
              const socket = net.connect(url.port, url.hostname).resume().on("error", () => {});
              const timer = setInterval(() => socket.write("*2\r\n$4\r\nINCR\r\n$4\r\njobs\r\n"), 100);
              socket.on("close", () => setTimeout(connect, 100, clearInterval(timer)));
            })();
            """;
        using var forward = new TcpListener(IPAddress.Loopback, FreePort.Next());
        forward.Start();
        File.WriteAllText(PathOf(".env"), $"API_KEY=s3cret\r\nBROKER_URL=\"redis://:s3cret@{forward.LocalEndpoint}\"\r\n");
        test.Environment["SERVICE"] = service;
        var command = $"cd {folder.FullName} && exec {PathTools.Find("node")} --env-file=.env -e \"$SERVICE\" {overwrites}";

        var answer = await test.RunAsync("--scenario", "node-failure", "--back-within", "60s", "--", "sh", "-c", command);

        Assert.True(answer.ExitCode == exitCode, answer.Output + answer.Error);
        Assert.Equal(exitCode == 2, forward.Pending());
        Assert.Equal(exitCode == 2, Regex.IsMatch(answer.Error, $"connected to {forward.LocalEndpoint}, .*\n.*loader that overwrites"));
        Assert.DoesNotContain("s3cret", answer.Output + answer.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(307, "answers 307, and redirects to https://127.0.0.1:7443/cart. The test follows no redirect")]
    [InlineData(400, "answers 400: \"HTTP/2 only.\"")]
    public async Task Service_WhoseRequestsNeverGetToRedis_IsQuoted(int status, string message)
    {
        await Tool.RequireAsync(Python, "-c", "import redis");
        var service = $"""
            import os, http.server, redis
            client = redis.Redis.from_url(os.environ["REDIS_URL"])
            client.ping()
            class Page(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    self.send_response({status})
                    self.send_header("Location", "https://127.0.0.1:7443/cart?token=" + "secret".upper())
                    self.end_headers()
                    self.wfile.write(b"HTTP/2 only.\nMore")
            http.server.HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Page).serve_forever()
            """;

        var answer = await test.RunAsync("--url", test.Url, "--learn", "1s", "--", Python, "-c", service);

        Assert.Contains(message, answer.Error, StringComparison.Ordinal);
        Assert.DoesNotMatch("Gave up|--start-timeout|SECRET", answer.Error);
    }

    [Fact]
    public async Task DoubtfulSetting_StopsTheTestBeforeAnythingStarts()
    {
        test.Environment["ConnectionStrings__jobs"] = $"127.0.0.1:{FreePort.Next()}";

        var answer = await test.RunAsync("--worker", $"touch {PathOf("worker")}", "--", "touch", PathOf("command"));

        Assert.Equal((2, 0), (answer.ExitCode, folder.GetFiles().Length));
        Assert.Matches("--env 'ConnectionStrings__jobs={address}'.*--env ConnectionStrings__jobs", answer.Error);
    }

    [Theory]
    [InlineData("development", "", "From your user secrets, the test keeps keepAlive, and drops password.", 2)]
    [InlineData("Development", "mine,keepAlive=3", "From your ConnectionStrings__redis, the test keeps keepAlive.", 3)]
    [InlineData("Production", "", "appsettings.json, the test keeps keepAlive.", 1)]
    public async Task UserSecrets_InDevelopment_ComeBetweenTheFilesAndTheVariables(
        string environment, string variable, string line, int keepAlive)
    {
        var secrets = folder.CreateSubdirectory("Microsoft/UserSecrets/shop").FullName;
        Write("Shop.csproj", "<Project><PropertyGroup><UserSecretsId>shop</UserSecretsId></PropertyGroup></Project>");
        Write("appsettings.json", """{ "ConnectionStrings": { "redis": "mine,keepAlive=1" } }""");
        Write($"{secrets}/secrets.json", """{ "ConnectionStrings:redis": "mine,password=s3cret,keepAlive=2" }""");
        (test.Environment["APPDATA"], test.Environment["DOTNET_ENVIRONMENT"]) = (folder.FullName, environment);
        test.Environment[variable == "" ? "UNUSED" : "ConnectionStrings__redis"] = variable;

        var answer = await test.RunAsync("--", "sh", "-c", $"cd {folder.FullName}; echo $ConnectionStrings__redis >seen");

        Assert.Matches($@"^localhost:\d+,keepAlive={keepAlive}$", File.ReadAllText(PathOf("seen")));
        Assert.Contains(line, answer.Output, StringComparison.Ordinal);

        void Write(string file, string text) => File.WriteAllText(PathOf(file), text);
    }

    [Fact]
    public async Task CommandWorkerAndCheck_GetTheOptions_AndNoReportHasASecret()
    {
        PathTools.Require("redis-cli");
        test.Environment["REDIS_URL"] = "redis://:s3cret-1@127.0.0.1:1?socket_timeout=1&client_name=s3cret-2";
        test.Environment["ConnectionStrings__Redis"] = "127.0.0.1:1,password=s3cret-3,asyncTimeout=400";
        test.Environment["REDIS_SENTINELS"] = "127.0.0.1:1";
        string[] files = [PathOf("junit.xml"), PathOf("report.html")];

        var answer = await test.RunAsync(
            "--scenario", "node-failure", "--back-within", "60s", "--junit", files[0], "--report", files[1], "--password", "s3cret-4",
            "--env", "API_KEY=s3cret-5", "--env", "CACHE={address},keepAlive=1", "--check", Save("check"),
            "--worker", $"{Save("worker")}; {Repeat("LPOP jobs")}", "--", "sh", "-c", $"{Save("command")}; {Repeat("INCR visits")}");

        Assert.True(answer.ExitCode == 0, answer.Output + answer.Error);
        Assert.All(["command", "worker", "check"], name => Assert.Matches(
            @"^redis://:s3cret-4@127.0.0.1:(\d{4,})\?socket_timeout=1 127.0.0.1:\1,password=s3cret-4,asyncTimeout=400 "
            + @"127.0.0.1:\1,password=s3cret-4,keepAlive=1 s3cret-5 removed$",
            File.ReadAllText(PathOf(name))));
        Assert.All(files.Select(File.ReadAllText).Append(answer.Output + answer.Error), text =>
        {
            Assert.Matches(@"(?s)drops client_name.*password=\*\*\*,asyncTimeout=400.*API_KEY is set by --env", text);
            Assert.DoesNotContain("s3cret", text, StringComparison.Ordinal);
        });

        string Save(string name) =>
            $"echo \"$REDIS_URL $ConnectionStrings__Redis $CACHE $API_KEY ${{REDIS_SENTINELS-removed}}\" >{PathOf(name)}";

        static string Repeat(string command) =>
            $"while sleep 0.1; do REDISCLI_AUTH=$REDIS_PASSWORD redis-cli -p $REDIS_PORT {command}; done";
    }

    [Theory]
    [InlineData("--worker")]
    [InlineData("--check")]
    public async Task Command_ThatWouldReplaceTheAddress_IsRefusedBeforeAnythingStarts(string option)
    {
        var started = PathOf("started");

        var answer = await test.RunAsync(option, "./Shop --ConnectionStrings:Redis=127.0.0.1:1,password=s3cret", "--", "touch", started);

        Assert.Equal((2, false), (answer.ExitCode, File.Exists(started)));
        Assert.Contains("The command sets --ConnectionStrings:Redis, which would replace", answer.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("s3cret", answer.Output + answer.Error, StringComparison.Ordinal);
    }

    private static async Task<PlainRedis> StartOwnRedisAsync()
    {
        await Tool.RequireAsync(Python, "-c", "import redis");
        var own = new PlainRedis();
        await own.StartAsync();
        return own;
    }

    private string PathOf(string name) => Path.Combine(folder.FullName, name);
}
