using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using DemoApp.Common;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.ReadBack;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>The read-back on a real redis-server, which the test takes for the user's. #1 is the first request's id.</summary>
[CiTier]
public sealed class KeyReaderTests : IAsyncLifetime
{
    private static readonly TimeProvider Time = TimeProvider.System;

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("demoapp-read-back-");
    private readonly WireLog log = new(Time);
    private readonly RedisUrl url = new("127.0.0.1", FreePort.Next());
    private ServerProcess server = null!;
    private FaultProxy proxy = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private ExternalServer Proxy => new(new("127.0.0.1", proxy.Port));

    public async ValueTask InitializeAsync()
    {
        server = new(CondaTools.Find("redis-server"), url.Port, folder.FullName, Time);
        await server.StartAsync(Ct);
        var flags = await ServerProbe.InspectAsync(server, null, Time, Ct);
        proxy = new(0, new(IPAddress.Loopback, FreePort.Next()), server, new(flags), _ => false, log, Time);
        await proxy.SetModeAsync(ProxyMode.Serving, Ct);
    }

    public async ValueTask DisposeAsync()
    {
        await (proxy?.DisposeAsync() ?? default);
        await (server?.DisposeAsync() ?? default);
        folder.Delete(true);
    }

    [Fact]
    public async Task Ids_InEachTypeAndDatabase_AreFound_AndTheReadsStayOffTheWire()
    {
        await SendAsync(Proxy, "SET string #1; RPUSH list #2; SADD set #3; ZADD zset 1 #4; HSET hash #5 #6; XADD stream * id #7; "
            + "SET name:#8 new; SET \u00ff\u0080 #9; SELECT 5; SET string #0");
        var exchanges = log.Read(default).Count;

        var reading = await ReadAsync(url);

        Assert.Equal(Enumerable.Range(0, 10).Select(token => $"{token} found"), Describe(reading));
        Assert.Equal(exchanges, log.Read(default).Count);
    }

    [Fact]
    public async Task Ids_ThatAreGone_AreMissing_WhateverTheWireShows()
    {
        await SendAsync(Proxy, "SET order:1 #1; SET order:1 #2; RPUSH list #3; LSET list 0 other; SADD set #4; SET name:#5 new; "
            + "EVAL return\tredis.call('DEL',KEYS[1]) 1 set; RPUSH jobs #6; LPOP jobs");
        await SendAsync(server, "DEL name:#5");

        Assert.Equal(
            ["1 missing Erasure", "2 found", "3 missing Change", "4 missing Script", "5 missing", "6 excused"],
            Describe(await ReadAsync(url)));
    }

    [Fact]
    public async Task UsersServer_GetsReadsOnlyOfKeysThatTheServiceHasWritten()
    {
        await SendAsync(server, "SET foreign secret; SET config secret; ACL SETUSER tester on >pw +@all ~orders");
        await SendAsync(Proxy, "GET foreign; RPUSH orders #1; EVAL return\tredis.call('SADD',KEYS[1],ARGV[1]) 2 ids config #2");

        var reading = await ReadAsync(url with { User = "tester", Password = "pw" });

        const string Unread = "2 unread: a script with several keys does not show which of them it writes";
        Assert.Equal(["1 found", Unread, Unread], Describe(reading));
        Assert.Empty((await SendAsync(server, "ACL LOG"))[0].Items);
    }

    [Theory]
    [InlineData("-type", "TYPE gets NOPERM")]
    [InlineData("-get", "GET gets NOPERM")]
    [InlineData("-select", "SELECT gets NOPERM")]
    public async Task Key_ThatTheUserMayNotRead_IsMissingOnlyIfTheWireShowsItsErasure(string rule, string obstacle)
    {
        await SendAsync(server, $"ACL SETUSER tester on >pw ~* +@all {rule}");
        await SendAsync(Proxy, "SELECT 1; SET order:1 #1; SET order:1 #2");

        var reading = await ReadAsync(url with { User = "tester", Password = "pw" });

        Assert.Equal([$"1 unread: {obstacle}", $"2 unread: {obstacle}"], Describe(reading));
        Assert.Equal([1], reading.Missing.Select(placement => placement.Token));
    }

    [Theory]
    [InlineData(99_999, "1 found")]
    [InlineData(100_000, "1 unread: the key is too large")]
    public async Task Key_OfMoreThan100000Elements_IsNotRead(int others, string result)
    {
        await SendAsync(server, $"RPUSH list {string.Join(' ', Enumerable.Repeat('x', others))}");
        await SendAsync(Proxy, "RPUSH list #1");

        Assert.Equal([result], Describe(await ReadAsync(url)));
    }

    private static Task<RespValue[]> SendAsync(IRedisServer target, string commands)
    {
        var lines = Regex.Replace(commands, @"#\d", id => RequestToken.Create(id.Value[1] - '0')).Split("; ");
        return ServerProbe.AskAsync(target, [.. lines.Select(Encode)], Time, Ct);

        // A tab stands for a space within a word.
        static byte[] Encode(string line) =>
            RespValue.EncodeCommand([.. line.Split(' ').Select(word => Encoding.Latin1.GetBytes(word.Replace('\t', ' ')))]);
    }

    private static IEnumerable<string> Describe(Reading reading) => reading.Findings.OrderBy(finding => finding.Placement.Token)
        .Select(finding => $"{finding.Placement.Token} " + finding switch
        {
            { Obstacle: { } obstacle } => $"unread: {obstacle}",
            { IsPresent: true } => "found",
            { IsMissing: true } => $"missing {finding.Placement.Removal?.Kind}".TrimEnd(),
            _ => "excused",
        });

    private Task<Reading> ReadAsync(RedisUrl address)
    {
        var lab = new TestLab(
            new(["app"]) { Redis = address }, new ExternalServer(address), [proxy], new Dictionary<string, string>(), log, Time);
        return new KeyReader(lab, lab.Server, cluster: 0).ReadAsync(placements => placements, Ct);
    }
}
