using System.Text;
using DemoApp.Features.Live;
using Xunit;

namespace DemoApp.Tests.Features.Live;

public sealed class LiveFeedTests
{
    private readonly LiveFeed feed = new((epoch, sequence) => new { kind = "snapshot", sequence });

    [Fact]
    public async Task Subscriber_New_GetsTheSnapshotAndThenEveryChange()
    {
        Say(2);
        await using var reading = Read(null);
        Say(2);

        Assert.Equal([2, 3, 4], await TakeAsync(reading, 3));
    }

    [Fact]
    public async Task Subscriber_BackWithItsLastId_GetsExactlyWhatItMissed()
    {
        Say(5);
        await using var reading = Read($"{feed.Epoch}-3");

        Assert.Equal([4, 5], await TakeAsync(reading, 2));
    }

    [Theory]
    [InlineData("other-3")]
    [InlineData("nonsense")]
    [InlineData("-")]
    [InlineData("{0}-99")]
    public async Task Subscriber_WithAnIdThatMeansNothingHere_BeginsWithTheSnapshot(string after)
    {
        Say(3);
        await using var reading = Read(string.Format(null, after, feed.Epoch));

        Assert.Equal([3], await TakeAsync(reading, 1));
        Assert.Contains("snapshot", Encoding.UTF8.GetString(reading.Current.Json), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Subscriber_AwayForLongerThanIsRemembered_BeginsWithTheSnapshot()
    {
        Say(3000);
        await using var reading = Read($"{feed.Epoch}-1");

        Assert.Equal([3000], await TakeAsync(reading, 1));
    }

    [Fact]
    public async Task Subscriber_ThatDoesNotRead_IsCutOffAndHoldsUpNobody()
    {
        await using var slow = Read(null);
        await TakeAsync(slow, 1);
        Say(3000);

        var last = 0L;
        while (await slow.MoveNextAsync())
        {
            last = slow.Current.Sequence;
        }
        Assert.Equal(0, feed.Subscribers);
        await using var again = Read($"{feed.Epoch}-{last}");
        Assert.Single(await TakeAsync(again, 1));
    }

    [Theory]
    [InlineData(1280, true)]
    [InlineData(1281, false)]
    public async Task Subscriber_ThatFallsBehind_ContinuesUpToTheLimit(int behind, bool continues)
    {
        await using var slow = Read(null);
        await TakeAsync(slow, 1);

        Say(behind);

        Assert.Equal(Enumerable.Range(1, 1280).Select(n => (long)n), await TakeAsync(slow, 1280));
        Say(1);
        Assert.Equal(continues, await slow.MoveNextAsync());
    }

    [Fact]
    public void Snapshot_AskedForByMany_IsWrittenOnceUntilTheNextChangeOrBeat()
    {
        var written = 0;
        var counted = new LiveFeed((epoch, sequence) => new { kind = "snapshot", sequence, written = ++written });

        Assert.Same(counted.Snapshot(), counted.Snapshot());
        counted.Publish(sequence => new { kind = "cluster", sequence });
        Assert.Equal(1, counted.Snapshot().Sequence);
        counted.SendHeartbeat(sequence => new { kind = "heartbeat", sequence });
        counted.Snapshot();

        Assert.Equal(3, written);
    }

    [Fact]
    public async Task Heartbeat_ChangesNoSequenceAndIsNotRemembered()
    {
        await using var reading = Read(null);
        await TakeAsync(reading, 1);
        feed.SendHeartbeat(sequence => new { kind = "heartbeat", sequence });
        Say(1);

        Assert.Equal([0, 1], await TakeAsync(reading, 2));
        await using var back = Read($"{feed.Epoch}-0");
        Assert.Equal([1], await TakeAsync(back, 1));
    }

    [Fact]
    public async Task Subscriber_ThatWaits_IsLetGoWhenItLeavesAndWhenTheFeedCloses()
    {
        using var leaves = new CancellationTokenSource();
        await using var leaving = feed.SubscribeAsync(null, leaves.Token).GetAsyncEnumerator(TestContext.Current.CancellationToken);
        await using var staying = Read(null);
        Assert.True(await leaving.MoveNextAsync());
        await TakeAsync(staying, 1);
        var (leavingNow, closing) = (leaving.MoveNextAsync().AsTask(), staying.MoveNextAsync());

        await leaves.CancelAsync();
        Assert.False(await leavingNow);
        Assert.Equal(1, feed.Subscribers);
        feed.Close();
        Assert.False(await closing);
        Assert.Equal(0, feed.Subscribers);
    }

    [Fact]
    public async Task Subscribers_ThatWait_AllGetEveryChangeInOrder()
    {
        var all = Enumerable.Range(0, 300).Select(async _ =>
        {
            await using var reading = Read(null);
            return await TakeAsync(reading, 201);
        }).ToArray();
        Assert.Equal(300, feed.Subscribers);
        for (var i = 0; i < 200; i++)
        {
            Say(1);
            await Task.Yield();
        }

        Assert.All(await Task.WhenAll(all), seen => Assert.Equal(Enumerable.Range(0, 201).Select(n => (long)n), seen));
    }

    [Fact]
    public async Task Restart_EndsTheSubscriptions_AndNobodyResumesAcrossIt()
    {
        Say(2);
        await using var reading = Read(null);
        await TakeAsync(reading, 1);
        var last = reading.Current.Id;

        feed.Restart();
        Say(2);

        Assert.False(await reading.MoveNextAsync());
        await using var back = Read(last);
        Assert.Equal([4], await TakeAsync(back, 1));
    }

    [Fact]
    public async Task LateSubscriber_OfAClosedFeed_GetsOnlyTheSnapshot()
    {
        feed.Close();
        await using var reading = Read(null);
        Say(1);

        Assert.Equal([0], await TakeAsync(reading, 2));
    }

    private void Say(int times)
    {
        for (var i = 0; i < times; i++)
        {
            feed.Publish(sequence => new { kind = "cluster", sequence });
        }
    }

    /// <summary>Subscribed from here on: the first message is already asked for.</summary>
    private Reading Read(string? after) => new(feed.SubscribeAsync(after, TestContext.Current.CancellationToken).GetAsyncEnumerator(TestContext.Current.CancellationToken));

    private static async Task<List<long>> TakeAsync(Reading reading, int count)
    {
        var seen = new List<long>();
        while (seen.Count < count && await reading.MoveNextAsync())
        {
            seen.Add(reading.Current.Sequence);
        }
        return seen;
    }

    private sealed class Reading(IAsyncEnumerator<LiveMessage> messages) : IAsyncDisposable
    {
        private readonly List<long> sequences = [];
        private Task<bool>? next = messages.MoveNextAsync().AsTask();

        public LiveMessage Current => messages.Current;

        public async Task<bool> MoveNextAsync()
        {
            next ??= messages.MoveNextAsync().AsTask();
            var hasMessage = await Until.EndedAsync("another message, or the feed's end", next, () => ("sequences", sequences));
            next = null;
            if (hasMessage)
            {
                sequences.Add(Current.Sequence);
            }
            return hasMessage;
        }

        /// <summary>An iterator that is still waiting throws when it is disposed, which would hide why the test has failed.</summary>
        public ValueTask DisposeAsync() => next is { IsCompleted: false } ? ValueTask.CompletedTask : messages.DisposeAsync();
    }
}
