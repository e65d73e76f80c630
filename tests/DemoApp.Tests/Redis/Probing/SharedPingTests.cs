using DemoApp.Redis;
using DemoApp.Redis.Connections;
using DemoApp.Redis.Probing;
using Xunit;

namespace DemoApp.Tests.Redis.Probing;

public sealed class SharedPingTests
{
    private static readonly TimeSpan ProbeLimit = TimeSpan.FromSeconds(3);

    private readonly TestClock clock = new();
    private readonly TestdbAccess access = new($"127.0.0.1:{FreePort.Next()}", AccessFiles.None);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Probers_HoweverOftenTheyAsk_OpenTwoConnectionsASecond_AndSeeTheReturnWithinOne()
    {
        foreach (var seed in Enumerable.Range(1, Seeds.Count(few: 10, many: 200)))
        {
            var (random, status, sent) = (new Random(seed), TestdbStatus.Refused, new List<DateTimeOffset>());
            access.SharedPing = new(
                () =>
                {
                    sent.Add(clock.GetUtcNow());
                    return Task.FromResult(new PingResult(status, null, null));
                },
                ProbeLimit, clock);
            var maxPauseMs = random.Next(2, 500);
            for (var ask = 0; ask < 200; ask++)
            {
                clock.Advance(TimeSpan.FromMilliseconds(random.Next(maxPauseMs)));
                Assert.Equal(TestdbStatus.Refused, (await PingAsync(Ct)).Status);
            }
            Assert.All(sent.Zip(sent.Skip(2)), pair => Assert.True(pair.Second - pair.First > TimeSpan.FromSeconds(1), $"Seed {seed}"));

            status = TestdbStatus.Serving;
            clock.Advance(TimeSpan.FromMilliseconds(600));
            sent.Clear();
            Assert.All(await Task.WhenAll(PingAsync(Ct), PingAsync(Ct), PingAsync(Ct)), result => Assert.True(result.IsServing));
            Assert.Equal(3, sent.Count);
        }
    }

    [Fact]
    public async Task Prober_ThatGivesUp_LeavesThePingToTheOthers()
    {
        var late = new TaskCompletionSource<PingResult>();
        Queue<Task<PingResult>> replies = new([Task.FromResult(new PingResult(TestdbStatus.Silent, null, null)), late.Task]);
        access.SharedPing = new(replies.Dequeue, ProbeLimit, clock);
        await PingAsync(Ct);
        clock.Advance(TimeSpan.FromSeconds(1));
        using var impatient = new CancellationTokenSource();

        var (first, second) = (PingAsync(impatient.Token), PingAsync(Ct));
        await impatient.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        late.SetResult(new(TestdbStatus.Serving, null, null));

        Assert.True((await second).IsServing);
    }

    [Fact]
    public async Task Watch_ThatWaitsLongerThanTheSharedPing_GetsItsOwnConnection()
    {
        access.SharedPing = new(() => Task.FromResult(new PingResult(TestdbStatus.Silent, null, "shared")), ProbeLimit, clock);

        var result = await RawPing.SendAsync(access, null, TimeSpan.FromHours(1), clock, Ct);

        Assert.Equal("connection refused", result.Detail);
    }

    private Task<PingResult> PingAsync(CancellationToken ct) => RawPing.SendAsync(access, null, ProbeLimit, clock, ct);
}
