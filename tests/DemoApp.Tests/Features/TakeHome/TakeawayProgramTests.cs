using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.TakeHome;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis.Routes;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Features.TakeHome;

/// <summary>Runs the code of the page to take home, as a reader copies it into an empty folder.</summary>
public sealed class TakeawayProgramTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory();
    private readonly TcpListener silent = new(IPAddress.Loopback, 0);

    public TakeawayProgramTests() => silent.Start();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    [CiTier]
    public async Task Program_GetsReplies_UnlessEveryEndpointIsSilent()
    {
        using var redis = new RedisServer();
        using var service = new SpreadingService(((IPEndPoint)silent.LocalEndpoint).Port, redis.Port);
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, "takeaway.cs"), FindCode("#:package"), Ct);
        var build = await RunAsync("dotnet", "build", "takeaway.cs", "--output", "out", "--disable-build-servers");
        Assert.True(build.ExitStatus.ExitCode == 0, build.StandardOutput);
        Assert.DoesNotContain(": warning ", build.StandardOutput, StringComparison.Ordinal);

        var results = await Task.WhenAll(
            RunAsync("dotnet", "out/takeaway.dll", $"127.0.0.1:{service.Port}"),
            RunAsync("dotnet", "out/takeaway.dll", $"{silent.LocalEndpoint}", $"127.0.0.1:{redis.Port}"),
            RunAsync("dotnet", "out/takeaway.dll", $"{silent.LocalEndpoint}"),
            RunAsync("dotnet", "out/takeaway.dll"));

        // A busy machine may let some requests time out, so the full tier counts the replies.
        Assert.All(results[..2], result => Assert.Contains("Reply in", result.StandardOutput, StringComparison.Ordinal));
        Assert.EndsWith("\n0 of 10 requests got a reply.\n", results[2].StandardOutput, StringComparison.Ordinal);
        Assert.Equal([1, 2], results[2..].Select(result => result.ExitStatus.ExitCode));
    }

    [Fact]
    [FullTier("Every request must be faster than its timeout.")]
    public async Task Commands_MakeTheProgramFail_AndThenSurvive()
    {
        PathTools.Require("bash", "redis-server");
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, "takeaway.cs"), FindCode("#:package"), Ct);

        var result = await RunAsync("bash", "-c", FindCode("redis-server"));

        Assert.Equal(
            ["0 of 10 requests got a reply.", "10 of 10 requests got a reply."],
            result.StandardOutput.Split('\n').Where(line => line.Contains(" of 10 ", StringComparison.Ordinal)));
    }

    [Fact]
    [CiTier]
    public async Task Options_LetAServiceStart_AndEndACall_WhileRedisIsSilent()
    {
        var db = await ClientOptions.ConnectAsync(ClientOptions.Parse($"{silent.LocalEndpoint}"));
        await using var redis = db.Multiplexer;

        var error = await Assert.ThrowsAsync<RedisConnectionException>(() => db.StringGetAsync("key"));

        Assert.Contains("400ms", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    [CiTier]
    public async Task Ping_OfAPausedRedis_EndsBeforeTheClientsOwnTimeout()
    {
        using var server = new RedisServer();
        await using var redis = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{server.Port},allowAdmin=true,asyncTimeout=100000");
        await redis.GetDatabase().ExecuteAsync("CLIENT", "PAUSE", 100_000);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => OneRedis.PingAsync(redis.GetDatabase()));

        server.Stop();
    }

    public void Dispose()
    {
        silent.Dispose();
        folder.Delete(recursive: true);
    }

    private static string FindCode(string start) => TakeawaysDocument.Create(null, [], OwnResults.None, link: null).OfType<Block.Code>()
        .Select(code => string.Join('\n', code.Lines.Select(line => line.Text)))
        .Single(text => text.StartsWith(start, StringComparison.Ordinal));

    private Task<ProcessTextOutput> RunAsync(string program, params string[] arguments) => Process.RunAndCaptureTextAsync(
        new ProcessStartInfo(program, arguments)
        {
            WorkingDirectory = folder.FullName,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        },
        Ct);
}
