using System.Text.Json;
using DemoApp.Features.Live;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using DemoApp.Platform.Files;
using Xunit;

namespace DemoApp.Tests.Features.Room.Experiments;

public sealed class ResultStoreTests
{
    private static readonly ExperimentSlide Slide = ExperimentSlide.OneConnection;
    private static readonly ExperimentResult Reply = new(ExperimentOutcome.Replied, 2.7), Error = new(ExperimentOutcome.Failed, 1001.3);

    [Fact]
    public void Attendee_ServedByTwoReplicas_CountsOnceWithTheLaterResult()
    {
        var (first, second) = (new ResultStore("talk"), new ResultStore("talk"));
        first.Add(Slide, "anna", Reply, endedAt: 1);
        second.Add(Slide, "anna", Error, endedAt: 2);
        first.Add(Slide, "ben", Reply, endedAt: 4);
        second.Add(Slide, "ben", Error, endedAt: 3);

        var shares = (First: Transfer(first), Second: Transfer(second));
        first.Merge(shares.Second);
        second.Merge(shares.First);

        Assert.Equal([Error, Reply], first.List(Slide));
        Assert.Equal([Error, Reply], second.List(Slide));
        Assert.Empty(first.List(ExperimentSlide.Reconnect));
    }

    [Theory]
    [InlineData("earlier talk", "one-connection", new long[] { 1, 2 })]
    [InlineData("talk", "a later release's slide", new long[] { 1, 2 })]
    [InlineData("talk", "one-connection", new long[] { 1 })]
    [InlineData("talk", "one-connection", new long[] { 1, -2 })]
    public void Share_ThatDoesNotFit_IsLeftOut(string talk, string slide, long[] numbers)
    {
        var store = new ResultStore("talk");
        var results = new Dictionary<string, long[]> { ["anna"] = numbers };

        store.Merge(new(talk, slide, results, results));

        Assert.Empty(store.List(Slide));
    }

    [Fact]
    public void Crowd_IsCountedUpToTheLimit_AndItsShareFitsAnEighthOfAConfigMap()
    {
        var store = new ResultStore("talk");
        for (var number = 0; number <= 20_000; number++)
        {
            store.Add(Slide, $"{number:X12}", new(ExperimentOutcome.Failed, 29_999.9), endedAt: 4_000_000_000_000 + number);
        }

        var share = store.CreateShare(Slide);
        Assert.Equal((20_000, 3000), (store.List(Slide).Length, share.Failed.Count));
        Assert.InRange(JsonSerializer.SerializeToUtf8Bytes(share, LiveMessage.Options).Length, 0, 128 * 1024);
    }

    private static ExperimentShare Transfer(ResultStore store) =>
        new StoredJson(LiveMessage.Options).Read<ExperimentShare>(JsonSerializer.Serialize(store.CreateShare(Slide), LiveMessage.Options));
}
