using System.Text;
using DemoApp.Lab.Database;
using DemoApp.Lab.Tests.Database.Endpoint;
using Xunit;

namespace DemoApp.Lab.Tests.Database.Commands;

/// <summary>Rules read the node's replies, whose shape depends on the protocol, and only after the node has run a whole pipeline.</summary>
public sealed class RulesThroughEndpointTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Pipelines_InEitherProtocol_ReachThePeer(int protocol)
    {
        await using var sites = await Sites.StartAsync(2);
        using var writer = await RawClient.ConnectAsync(sites[0]);
        using var here = await RawClient.ConnectAsync(sites[0]);
        using var there = await RawClient.ConnectAsync(sites[1]);
        await AskAsync(writer, $"HELLO {protocol}");
        var commands = new RandomCommands(new Random(protocol));
        for (var round = 0; round < 160; round++)
        {
            var pipeline = string.Join("\r\n", Enumerable.Range(0, 1 + (round % 40)).Select(_ => string.Join(' ', commands.Next())));
            pipeline = round % 3 == 0 ? $"MULTI\r\n{pipeline}\r\nEXEC" : pipeline;
            await AskAsync(writer, $"{pipeline}\r\nSET round {round}");
            await Sites.UntilAsync(async () => (await AskAsync(there, "GET round")).Text == $"{round}");
            var (expected, actual) = (await DumpAsync(here), await DumpAsync(there));
            Assert.True(expected == actual, $"{pipeline}\nhere:\n{expected}\nthere:\n{actual}");
        }
    }

    [Theory]
    [InlineData("KEYS *", "*1\r\n$1\r\nk\r\n")]
    [InlineData("SCAN 0", "*2\r\n$1\r\n0\r\n*1\r\n$1\r\nk\r\n")]
    [InlineData("DBSIZE", ":1\r\n")]
    public async Task Scan_InATransactionThatWrites_SeesTheWrite(string scan, string reply)
    {
        await using var sites = await Sites.StartAsync(1);
        using var client = await RawClient.ConnectAsync(sites[0]);
        await client.AskAsync($"MULTI\r\nSET k 1\r\n{scan}\r\nEXEC", $"+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n+OK\r\n{reply}");
    }

    private static Task<string> DumpAsync(RawClient client) =>
        NodeSite.DumpAsync(words => AskAsync(client, string.Join(' ', words.Select(Encoding.Latin1.GetString))));

    /// <returns>The first reply, once all have come.</returns>
    private static async Task<RespValue> AskAsync(RawClient client, string commands)
    {
        await client.SendAsync($"{commands}\r\nPING\r\n");
        var text = await client.ReadUntilAsync("+PONG\r\n");
        var (bytes, replies) = (Encoding.Latin1.GetBytes(text), new List<RespValue>());
        for (var at = 0; RespReader.TryRead(bytes, ref at, out var reply);)
        {
            replies.Add(reply);
        }

        Assert.True(replies.Count == commands.Split('\n').Length + 1, $"Not one reply for each of:\n{commands}\n{text}");
        return replies[0];
    }
}
