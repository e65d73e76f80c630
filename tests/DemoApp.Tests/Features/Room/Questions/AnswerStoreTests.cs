using System.Text.Json;
using DemoApp.Features.Live;
using DemoApp.Features.Room.Questions;
using Xunit;

namespace DemoApp.Tests.Features.Room.Questions;

public sealed class AnswerStoreTests
{
    private static readonly DateTimeOffset Opened = new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero);
    private static readonly Answer Works = Question.Pods.Answers[0], TimesOut = Question.Pods.Answers[2];

    [Fact]
    public void Replicas_ThatExchangeInAnyOrder_AllCountEachAttendeesLastAnswer()
    {
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            AnswerStore[] replicas = [Open(), Open(), Open()];
            List<AnswerShare> published = [];
            Dictionary<string, string> last = [];
            for (var second = 1; second <= 60; second++)
            {
                var (replica, attendee, answer) = (replicas[random.Next(3)], $"{random.Next(12)}", Question.Pods.Answers[random.Next(3)]);
                replica.Add(attendee, answer, Opened.AddSeconds(second));
                last[attendee] = answer.Id;
                published.Add(replica.Share);
                replicas[random.Next(3)].Merge(published[random.Next(published.Count)]);
            }

            foreach (var replica in replicas)
            {
                Array.ForEach(replicas, peer => replica.Merge(peer.Share));
                Assert.All(replica.Counts, count => Assert.Equal(last.Values.Count(answer => answer == count.Key), count.Value));
            }
        }
    }

    [Fact]
    public void Answer_AfterOneFromAClockThatIsAhead_StillReplacesIt()
    {
        var (ahead, behind) = (Open(), Open());
        ahead.Add("anna", Works, Opened.AddMinutes(1));
        behind.Merge(ahead.Share);

        behind.Add("anna", TimesOut, Opened.AddSeconds(5));
        ahead.Merge(behind.Share);

        Assert.Equal((0, 1), (ahead.Counts[Works.Id], ahead.Counts[TimesOut.Id]));
    }

    [Fact]
    public void Share_OfAnEarlierTalk_AddsNothing()
    {
        var (earlier, store) = (new AnswerStore(Question.Pods, Opened.AddHours(-1)), Open());
        earlier.Add("anna", Works, Opened);

        store.Merge(earlier.Share);

        Assert.Equal(0, store.Counts[Works.Id]);
    }

    [Fact]
    public void FullStore_FitsHalfAConfigMap_AndRefusesOnlyNewAttendees()
    {
        var store = Open();
        for (var number = 0; number < 20_000; number++)
        {
            Assert.Equal(AnswerOutcome.Counted, store.Add($"{number:X12}", Works, Opened.AddHours(8)));
        }

        Assert.Equal(AnswerOutcome.Full, store.Add("newcomer", Works, Opened));
        Assert.Equal(AnswerOutcome.Counted, store.Add($"{0:X12}", TimesOut, Opened));
        Assert.InRange(JsonSerializer.SerializeToUtf8Bytes(store.Share, LiveMessage.Options).Length, 0, 512 * 1024);
    }

    private static AnswerStore Open() => new(Question.Pods, Opened);
}
