using DemoApp.Tester.Learning;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>The test polls the log at any moment, also in the middle of a handshake. A command with ! is refused.</summary>
/// <remarks>PROBE stands for a CONFIG GET that the client can do without.</remarks>
public sealed class HandshakeTests
{
    [Theory]
    [InlineData("HELLO CLIENT CONFIG SENTINEL! INFO INFO CLUSTER! CLUSTER! ECHO")] // StackExchange.Redis 3
    [InlineData("HELLO CLIENT INFO INFO GET PROBE! PROBE! PING")] // StackExchange.Redis 4
    [InlineData("HELLO CLIENT INFO INFO GET PROBE! PROBE!")]
    [InlineData("HELLO CLIENT CONFIG! CONFIG! SENTINEL! INFO INFO CLUSTER! ECHO")]
    [InlineData("SENTINEL! INFO ECHO")]
    [InlineData("HELLO! PING")]
    public void Probe_OfAnApplicationThatStartsSlowly_IsNeverBlamed(string handshake)
    {
        for (var seed = 0; seed < 50; seed++)
        {
            foreach (var (log, now) in Poll(Connect(handshake, seed)))
            {
                Assert.True(Refusals.FindObstacle(log, now) is null, $"An obstacle at {now} with seed {seed}");
                Assert.True(Mismatches.Find(log, null, now) is null, $"A mismatch at {now} with seed {seed}");
            }
        }
    }

    [Theory]
    [InlineData("HELLO!", false)]
    [InlineData("HELLO CLUSTER!", false)]
    [InlineData("HELLO CONFIG!", false)]
    [InlineData("PING CLIENT!", true)]
    public void Refusal_ThatEndsEveryAttempt_IsFatal(string handshake, bool reusesConnection)
    {
        var attempts = Connect(handshake, seed: 1).ConvertAll(sent => reusesConnection ? sent with { Connection = 0 } : sent);

        Assert.Equal((attempts[^1], true), Refusals.FindObstacle(attempts, attempts[^1].EndedAt!.Value));
    }

    [Theory]
    [InlineData("HELLO CLIENT SENTINEL!", true)]
    [InlineData("HELLO PING SENTINEL! INFO INFO PING SUBSCRIBE", true)] // StackExchange.Redis 3 with a serviceName
    [InlineData("HELLO CLIENT INFO INFO PROBE PROBE SUBSCRIBE", true)] // StackExchange.Redis 4 with a serviceName
    [InlineData("HELLO CLIENT INFO INFO GET PROBE PROBE PING", false)]
    [InlineData("HELLO CLIENT INFO INFO PROBE PROBE PING", false)]
    [InlineData("HELLO CLIENT CONFIG SENTINEL! INFO INFO CLUSTER! ECHO", false)]
    [InlineData("HELLO PING", false)]
    public void Application_ThatExits_IsASentinelClient_OnlyIfItTalkedAsToASentinel(string handshake, bool isSentinelClient) =>
        Assert.Equal(isSentinelClient, Mismatches.Find(Connect(handshake, seed: 1), null, TimeSpan.MaxValue) is not null);

    [Theory]
    [InlineData("HELLO CLIENT INFO INFO GET! PROBE! PROBE!", true)]
    [InlineData("HELLO CLIENT INFO INFO PROBE! PROBE!", false)]
    public void StackExchangeRedis_AtASentinel_IsMisdirected_OnlyIfItReadsItsKeyThere(string handshake, bool isMisdirected)
    {
        var log = Connect(handshake, seed: 1).ConvertAll(sent => sent with { Node = Exchange.SentinelNode });
        var now = log[^1].EndedAt!.Value;

        var mismatch = Mismatches.Find(log, null, now) ?? "";

        Assert.Equal(isMisdirected, mismatch.EndsWith(Mismatches.IgnoresSentinel, StringComparison.Ordinal));
        Assert.Equal(isMisdirected, Refusals.FindObstacle(log, now) is not null);
    }

    /// <summary>Opens five connections over some seconds. With an even seed the handshakes are pipelined, and the server is slow.</summary>
    private static List<Exchange> Connect(string handshake, int seed)
    {
        var random = new Random(seed);
        var isPipelined = seed % 2 == 0;
        var exchanges = new List<Exchange>();
        for (var connection = 0; connection < 5; connection++)
        {
            var openedAt = TimeSpan.FromMilliseconds((connection * 1500) + random.Next(500));
            var repliedAt = openedAt;
            foreach (var word in handshake.Split(' '))
            {
                var sentAt = isPipelined ? openedAt : repliedAt + TimeSpan.FromMilliseconds(random.Next(1, 100));
                repliedAt += TimeSpan.FromMilliseconds(random.Next(100, isPipelined ? 3000 : 200));
                exchanges.Add(new(new(ActivityKind.Housekeeping, word.TrimEnd('!'), ""), 0, connection, sentAt)
                {
                    IsConfigProbe = word.StartsWith("PROBE", StringComparison.Ordinal),
                    RepliedAt = repliedAt,
                    EndedAt = repliedAt,
                    Error = word.EndsWith('!') ? "ERR unknown command" : null,
                });
            }
        }
        return [.. exchanges.OrderBy(exchange => exchange.SentAt)];
    }

    /// <summary>Returns the log as it was at each reply.</summary>
    private static IEnumerable<(List<Exchange> Log, TimeSpan Now)> Poll(List<Exchange> exchanges)
    {
        foreach (var now in exchanges.Select(exchange => exchange.RepliedAt!.Value))
        {
            var log = exchanges.FindAll(exchange => exchange.SentAt <= now)
                .ConvertAll(sent => sent.RepliedAt <= now ? sent : sent with { RepliedAt = null, EndedAt = null, Error = null });
            yield return (log, now);
        }
    }
}
