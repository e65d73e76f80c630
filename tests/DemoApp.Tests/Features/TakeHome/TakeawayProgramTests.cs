using DemoApp.Features.Room.Experiments;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis.Routes;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Features.TakeHome;

/// <summary>
/// Runs the code of the page to take home against real servers. A busy machine may let single requests time out, so only the full tier
/// demands a reply to each.
/// </summary>
public sealed class TakeawayProgramTests(TakeawayProgram program) : IClassFixture<TakeawayProgram>
{
    [Fact]
    [CiTier]
    public async Task Program_WhoseFirstServerIsPausedBeforeItStarts_GetsRepliesOnlyFromASecond()
    {
        using RedisServer first = new(), second = new();
        first.Freeze();

        var alone = await program.RunAsync([AddressOf(first)]);
        var both = await program.RunAsync([AddressOf(first), AddressOf(second)]);

        Assert.Equal((1, "0 of 10 requests got a reply."), (alone.ExitCode, alone.Lines[^1]));
        Assert.Equal([AddressOf(second)], ListServers(both.Lines));
    }

    [Fact]
    [CiTier]
    public async Task Program_WhoseServerIsPausedInMidRun_MovesToTheOther()
    {
        var (lines, paused) = await PauseInMidRunAsync();

        var servers = ListServers(lines);
        Assert.Equal(2, servers.Length);
        Assert.Equal(paused, servers[0]);
    }

    [Fact]
    [FullTier("Every request must be faster than its timeout.")]
    public async Task Program_WhoseServerIsPausedInMidRun_RepeatsTheReadThatWaited()
    {
        var (lines, _) = await PauseInMidRunAsync();

        Assert.Equal("10 of 10 requests got a reply.", lines[^1]);
    }

    [Fact]
    [CiTier]
    public async Task Program_BehindAServiceWhoseFirstEndpointIsSilent_ReconnectsUntilItGetsReplies()
    {
        using RedisServer silent = new(), serving = new();
        silent.Freeze();
        using var service = new SpreadingService(silent.Port, serving.Port);

        var (_, lines) = await program.RunAsync([$"127.0.0.1:{service.Port}"]);

        Assert.Equal([$"127.0.0.1:{service.Port}"], ListServers(lines));
    }

    [Fact]
    [CiTier]
    public async Task Program_WithoutAnAddress_SaysWhatToGive()
    {
        var (exitCode, lines) = await program.RunAsync([]);

        Assert.Equal(2, exitCode);
        Assert.Contains("HOST:PORT", Assert.Single(lines), StringComparison.Ordinal);
    }

    [Fact]
    [FullTier("Every request must be faster than its timeout.")]
    public async Task Commands_MakeTheProgramFail_AndThenSurvive()
    {
        PathTools.Require("bash", "redis-server");

        var result = await program.RunCommandsAsync();

        Assert.Equal(
            ["0 of 10 requests got a reply.", "10 of 10 requests got a reply."],
            result.StandardOutput.Split('\n').Where(line => line.Contains(" of 10 ", StringComparison.Ordinal)));
    }

    [Fact]
    [CiTier]
    public async Task Options_LetAServiceStart_AndEndACall_WhileRedisIsSilent()
    {
        using var server = new RedisServer();
        server.Freeze();
        var db = await ClientOptions.ConnectAsync(ClientOptions.Parse(AddressOf(server)));
        await using var redis = db.Multiplexer;

        var error = await Assert.ThrowsAsync<RedisConnectionException>(() => db.StringGetAsync("key"));

        Assert.Contains("400ms", error.Message, StringComparison.Ordinal);
    }

    private static string AddressOf(RedisServer server) => $"127.0.0.1:{server.Port}";

    /// <summary>Returns the servers that have replied, in the order of their first replies.</summary>
    private static string[] ListServers(string[] lines) => [.. lines.Where(IsReply).Select(line => line.Split(' ')[^1]).Distinct()];

    private static bool IsReply(string line) => line.StartsWith("Reply in ", StringComparison.Ordinal);

    /// <summary>Pauses the server that replies first. On a busy machine, that may be the second of the two.</summary>
    private async Task<(string[] Lines, string? Paused)> PauseInMidRunAsync()
    {
        using RedisServer first = new(), second = new();
        string? paused = null;
        var (_, lines) = await program.RunAsync([AddressOf(first), AddressOf(second)], line =>
        {
            if (paused is null && IsReply(line))
            {
                paused = ListServers([line])[0];
                var server = paused == AddressOf(first) ? first : second;
                server.Freeze();
            }
        });
        return (lines, paused);
    }
}
