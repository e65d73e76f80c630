using System.Text;
using System.Text.RegularExpressions;
using DemoApp.Tester.Wire;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>
/// Which ids a series of commands stores and erases. #1 is the first request's id. A command that ends in ? gets an empty reply, and one
/// that ends in ! an error. The commands follow each other by 0.1 s, and <c>wait</c> lets 5 s pass.
/// </summary>
public sealed class PlacementLogTests
{
    private readonly FakeTimeProvider time = new(DateTimeOffset.FromUnixTimeSeconds(1000));

    [Theory]
    [InlineData("SET c #1,#2; SET c #3", "1 2")]
    [InlineData("SET c #1,#2; SET c []", "1 2")]
    [InlineData("SET c #1,#2,#3; SET c #1,#2,#4", "3")]
    [InlineData("SET c #1,#2,#3; SET c #3,#4", "1 2")]
    [InlineData("SET c #1,#2; SET c #3,#4,#5", "1 2")]
    [InlineData("SET c #1,#2; MSET d #1,#2 c #3", "1 2")]
    [InlineData("SET c #1; APPEND c #2; GETSET c #3", "1 2")]
    [InlineData("SETEX c 60 #1,#2; wait; PSETEX c 9 #3", "1 2")]
    [InlineData("SET c #1,#2 EX 3; PERSIST c; wait; SET c #3", "1 2")]
    [InlineData("SET c #1 EX 3; SET c #1,#2; wait; SET c #3", "1 2")]
    [InlineData("SET c #1,#2; EXPIRE c 3 XX?; wait; SET c #3", "1 2")]
    [InlineData("SET c #1,#2 EXAT 1060; wait; SET c #3", "1 2")]
    [InlineData("SET c #1,#2; SET c #3 XX GET", "1 2")]
    [InlineData("HSET c ada #1,#2 bob #3; HSET c ada #4", "1 2")]
    [InlineData("JSON.SET c .items #1,#2; JSON.SET c $ #3", "1 2")]
    [InlineData("RPUSH c #1; SADD d #2; UNLINK c d", "1 2")]
    [InlineData("RPUSH c #1 #2; DEL c; RPUSH c #3", "1 2")]
    [InlineData("SET c #1,#2; SET c #1,#2,#3", "")]
    [InlineData("SET c #1,#2; SET c #2,#3", "")]
    [InlineData("SET c #1,#2; SET c #3; SET c #1,#2,#3", "")]
    [InlineData("RPUSH c #1 #2; DEL c; RPUSH c #2; RPUSH c #3", "")]
    [InlineData("SET c:1 #1,#2; SET c:2 #3", "")]
    [InlineData("SET c #1,#2; SET c #3!", "")]
    [InlineData("SET c #1,#2; SET c #3 NX?; SETNX c #3?; SET c #3 NX GET", "")]
    [InlineData("HSET c #1 1; HSET c #2 1; HSET c #1 2", "")]
    [InlineData("SET c #1,#2 PX 3000; wait; SET c #3", "")]
    [InlineData("SET c #1 EX 3; SET c #1,#2 KEEPTTL; wait; SET c #3", "")]
    [InlineData("MSETEX 1 c #1,#2 EX 3; wait; SET c #3", "")]
    [InlineData("HSET c data #1,#2; PEXPIREAT c 1003000; wait; HSET c data #3", "")]
    [InlineData("SET c #1,#2; GETEX c EX 3; wait; SET c #3", "")]
    [InlineData("RPUSH c #1 #2; LPOP c; DEL c", "")]
    [InlineData("SET c #1,#2; EVAL source 1 c #3; SET c #4", "")]
    [InlineData("SET c #1,#2; SET d #1,#2,#3; RENAME d c; SET c #1,#2,#3,#4", "")]
    [InlineData("SET d #1,#2; RENAME d c; SET d #3; RENAME d c", "1 2")]
    [InlineData("SET d #1,#2 EX 3; RENAME d c; wait; SET c #3", "")]
    [InlineData("SET order:1 #1; SET order:2 #2; SET order:1 #3", "1")]
    [InlineData("SET order:#1 new; SET order:#1 paid", "")]
    [InlineData("SET order:#1 new; SET order:#2 new; DEL order:#1", "1")]
    [InlineData("SET c #1; SELECT 5; SET c #2; SET d #3; FLUSHDB", "2 3")]
    [InlineData("SET c #1; SELECT 5; SET d #2; FLUSHALL ASYNC", "1 2")]
    [InlineData("RPUSH c #1; LPOP c; RPUSH c #2; DEL c", "2")]
    [InlineData("SADD c #1; SREM c #2?; DEL c", "1")]
    [InlineData("XADD c MAXLEN ~ 9 * id #1; DEL c", "")]
    [InlineData("HSET c #1 new; HEXPIRE c 3 FIELDS 1 #1; DEL c", "")]
    public void Write_ErasesIds_OnlyIfTheyWereSurelyThereAndStayAway(string commands, string erased)
    {
        var placements = Run(commands).Placements.Read(TimeSpan.Zero);

        var gone = placements.Where(placement => placement.Removal?.Kind == RemovalKind.Erasure);
        Assert.Equal(erased, string.Join(' ', gone.Select(placement => placement.Token)));
    }

    [Theory]
    [InlineData("MSET order:#1 new index #2", "order:* 1, index 2")]
    [InlineData("MSETEX 2 order:#1 new index #2 EX 9", "order:* 1, index 2")]
    [InlineData("HSET orders #1 new", "orders 1")]
    [InlineData("JSON.MSET order:#1 $ 1 index .last #2", "order:* 1, index 2")]
    [InlineData("FCALL add 2 orders count #1", "orders 1, count 1")]
    [InlineData("RENAME draft:#1 order:#1", "order:* 1")]
    [InlineData("SMOVE drafts orders #1", "orders 1")]
    [InlineData("MSETNX order:#1 new?", "")]
    [InlineData("GET order:#1; GETEX order:#1; EXPIRE order:#1 9; DEL order:#1; SREM orders #1", "")]
    [InlineData("SET; MSET a; MSETEX 99999999999 a; EVAL source -1; RENAME a; SET a b EX NaN; EXPIRE a 1e300", "")]
    public void Command_StoresEachId_UnderItsOwnKey(string commands, string stored)
    {
        var writes = Run(commands).Read(default).SelectMany(exchange => exchange.KeyWrites);

        Assert.Equal(stored, string.Join(", ", writes.SelectMany(write => write.Stored.Select(token => $"{write.Pattern} {token}"))));
    }

    [Theory]
    [InlineData("RPUSH c #1", null)]
    [InlineData("RPUSH c #1; EXPIRE c 60; wait", null)]
    [InlineData("RPUSH c #1; EXPIRE c 3; wait", "Excused")]
    [InlineData("RPUSH c #1; LSET c 0 other", "Change")]
    [InlineData("RPUSH c #1; EVAL source 1 c", "Script")]
    [InlineData("RPUSH c #1; EVAL source 1 c; DEL c", "Script")]
    [InlineData("RPUSH c #1; DEL c; EVAL source 1 c", "Erasure")]
    [InlineData("RPUSH c #1; EVAL source 1 c; LPOP c", "Excused")]
    [InlineData("EVAL source 1 c #1", "Script")]
    [InlineData("SET c #1; SETEX c 60 ignored", "Excused")]
    public void Absence_IsExplainedByTheFirstWriteThatCanHaveCausedIt(string commands, string? kind)
    {
        var log = Run(commands, ignored: ["SETEX c"]);

        Assert.Equal(kind, Assert.Single(log.Placements.Read(log.Now)).Removal?.Kind.ToString());
    }

    [Fact]
    public void Pop_WhoseReplyOvertakesThePushs_ExcusesItsId()
    {
        var log = new WireLog(time);
        var push = log.Begin(Create("RPUSH", new(KeyEffect.Add, "jobs", "jobs") { ValueTokens = [1] }));
        var pop = log.Begin(Create("BLPOP", new(KeyEffect.Take, "jobs", "jobs")));

        foreach (var id in new[] { pop, push })
        {
            time.Advance(TimeSpan.FromMilliseconds(1));
            log.End(id, exchange => exchange with { RepliedAt = exchange.EndedAt });
        }

        Assert.True(Assert.Single(log.Placements.Read(log.Now)).IsExcused);

        static Exchange Create(string name, KeyWrite write) =>
            new(new(ActivityKind.Command, name, "jobs"), 0, 0, default) { KeyWrites = [write] };
    }

    private static RespValue ToValue(char type, string text) => new(type, Encoding.UTF8.GetBytes(text), []);

    private WireLog Run(string commands, params string[] ignored)
    {
        var log = new WireLog(time) { Ignored = ignored };
        var conversation = new Conversation(log, 0);
        foreach (var line in commands.Split("; "))
        {
            time.Advance(TimeSpan.FromSeconds(line is "wait" ? 5 : 0.1));
            var text = Regex.Replace(line, @"#\d", id => RequestToken.Create(id.Value[1] - '0'));
            var command = new RedisCommand(new('*', [], [.. text.TrimEnd('?', '!').Split(' ').Select(word => ToValue('$', word))]));
            var isWrite = command.Name is not ("GET" or "WAIT" or "SELECT");
            var writes = new KeyWriteParser(command, time.GetUtcNow()).Parse(mayStore: command.Name is not ("LPOP" or "SREM"));
            conversation.OnRequest(command, new(true, isWrite, Pops: false, Tokens: [], Error: null) { KeyWrites = isWrite ? writes : [] });
            conversation.OnReply(line[^1] switch { '?' => ToValue('$', ""), '!' => ToValue('-', "OOM"), _ => ToValue('+', "OK") });
        }
        return log;
    }
}
