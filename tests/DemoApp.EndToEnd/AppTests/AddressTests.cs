using DemoApp.EndToEnd.Deployment.Own;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Which Redis the commands of <c>demoapp test</c> use, and with which options.</summary>
public sealed class AddressTests : IDisposable
{
    /// <summary>It counts the requests to each path in the Redis at CACHE_URL.</summary>
    private const string Service = """
        import os, http.server, redis
        cache = redis.Redis.from_url(os.environ["CACHE_URL"])
        class Page(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                cache.incr(self.path)
                self.send_response(200)
                self.end_headers()
        http.server.HTTPServer(("127.0.0.1", int(os.environ["PORT"])), Page).serve_forever()
        """;

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-address-");
    private readonly AppTestCommand test = new();

    public void Dispose() => folder.Delete(true);

    [Fact]
    public async Task Service_OnItsUsersRedis_GetsOneRequestForEachUrl_AndIsToldItsVariable()
    {
        await Tool.RequireAsync("/usr/bin/python3", "-c", "import redis");
        using var own = new PlainRedis();
        await own.StartAsync();
        test.Environment["CACHE_URL"] = $"redis://{own.Address}";

        var answer = await test.RunAsync(
            "--url", test.Url, "--url", $"{test.Url}/items", "--learn", "1s", "--", "/usr/bin/python3", "-c", Service);

        Assert.True(answer.ExitCode == 2, answer.Output + answer.Error);
        Assert.Matches("(?s)without the test's Redis.*No connection came.*--env 'CACHE_URL={url}'", answer.Error);
        Assert.Contains("stop and add --env 'CACHE_URL={url}'", answer.Output, StringComparison.Ordinal);
        Assert.Equal("1\n1\n", (await own.CallAsync("MGET", "/cart", "/cart/items")).Output);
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

    private string PathOf(string name) => Path.Combine(folder.FullName, name);
}
