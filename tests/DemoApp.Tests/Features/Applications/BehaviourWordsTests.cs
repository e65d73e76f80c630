using DemoApp.Features.Applications;
using Xunit;

namespace DemoApp.Tests.Features.Applications;

public sealed class BehaviourWordsTests
{
    private static readonly DateTimeOffset Start = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("ioredis 5.9.3", 95.0, false, 0.3,
        "A connection waited 95 s for a response; its callers may have timed out sooner. In ioredis, use commandTimeout: 1000.")]
    [InlineData("node-redis 5.12.1", 0.5, true, 4.0,
        "It reconnected 4.0 s after testdb returned. In node-redis, use socket: { reconnectStrategy: 250 }.")]
    [InlineData("go-redis(,go1.24) 9.22", 5.0, true, 4.0, "It waited 5.0 s for a response. "
        + "In go-redis, use a connect and read timeout of 1 s, without retries. It reconnected 4.0 s after testdb returned. "
        + "In go-redis, use automatic reconnects, at most 250 ms apart.")]
    [InlineData("jedis 7.0", 0.5, true, null,
        "It has not reconnected yet. In Jedis, use automatic reconnects, at most 250 ms apart.")]
    [InlineData(null, 20.0, false, 0.1, "It waited 20 s for a response, until testdb returned. "
        + "In your Redis client, use a connect and read timeout of 1 s, without retries.")]
    [InlineData("jedis 7.0", 0.5, true, 0.1, "No connection waited longer than 0.5 s.")]
    [InlineData("ioredis 6.1.0", 1.0, true, 0.1, "No connection waited longer than 1.0 s; testdb cannot see queued requests.")]
    [InlineData("jedis 7.0", null, null, 0.1, null)]
    public void Finding_NamesWhatWasSeen_AndTheSettingBehindIt(string? library, double? wait, bool? gaveUp, double? back, string? said) =>
        Assert.Equal(said, BehaviourWords.Describe(Sight(library, wait, gaveUp, back, commands: 5)));

    [Fact]
    public void Application_ThatHadNothingToDo_IsNotBlamedForBeingLate() =>
        Assert.Null(BehaviourWords.Describe(Sight("node-redis 5.12.1", null, null, 40, commands: 0)));

    [Fact]
    public void Application_ThatBlocks_IsNotAdvisedATimeoutBelowItsRead()
    {
        var clients = ClientListEntry.ReadAll("name=worker flags=b lib-name=go-redis\nname=worker flags=N");
        var worker = Assert.Single(ApplicationStatus.Seen("a", [], clients, null, null, Start));

        var finding = BehaviourWords.Describe(worker with { Outage = Sight(null, 5, true, 4, commands: 5).Outage });

        Assert.Contains("a timeout above their own", finding, StringComparison.Ordinal);
        Assert.DoesNotContain("timeout of 1 s", finding, StringComparison.Ordinal);
    }

    private static ApplicationStatus Sight(string? library, double? wait, bool? gaveUp, double? back, double commands)
    {
        var site = new SiteOutage(Start, TimeSpan.FromSeconds(9), TimeSpan.FromSeconds(9), default, Start.AddSeconds(20));
        var outage = new ApplicationOutage(site, Seconds(back), wait is null ? null : 1, Seconds(wait), gaveUp, null) { CommandsBefore = commands };
        return new("a", "cart", library, 1, 5, null, outage);
    }

    private static TimeSpan? Seconds(double? seconds) => seconds is { } known ? TimeSpan.FromSeconds(known) : null;
}
