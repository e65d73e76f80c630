using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using Xunit;

namespace DemoApp.Tests.Features.Room.Questions;

public sealed class RoomPredictionsTests
{
    private static readonly DateTimeOffset Opened = new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero);
    private static readonly Answer Works = Question.Pods.Answers[0];
    private static readonly Prediction Open = new(Question.Pods.Id, PredictionState.Open, Opened);
    private static readonly Prediction Closed = Open with { State = PredictionState.Closed, ClosedAt = Opened.AddSeconds(5) };
    private static readonly Prediction Second = new(Question.Connections.Id, PredictionState.Open, Opened.AddSeconds(30));

    private readonly TestClock clock = new(Opened);

    [Fact]
    public void Answer_WhoseRequestStalledAcrossTheCount_IsRefused()
    {
        var room = Ask();
        var store = room.FindAnswers(Open)!;
        store.Add("anna", Works, Opened);

        var counted = room.AddCounts([Closed], [Open]);

        Assert.Equal((AnswerOutcome.Closed, 1), (store.Add("ben", Works, Opened), counted[0].Answered));
    }

    [Fact]
    public void Answer_ThatAStalledReplicaPublishesAfterTheNextQuestionHasOpened_IsCounted()
    {
        var (owner, stalled) = (Ask(), Ask());
        stalled.FindAnswers(Open)!.Add("anna", Works, Opened);
        var stored = owner.AddCounts([Closed, Second], [Open]);
        owner.ShowTalk(stored);
        stalled.ShowTalk(stored);
        clock.Advance(TimeSpan.FromMinutes(1));

        owner.Merge([stalled.FindAnswers(Open)!.Share]);

        Assert.Equal((0, 1), (stored[0].Answered, owner.AddCounts(stored, stored)[0].Answered));
    }

    [Fact]
    public void Answers_ThatWerePublishedBeforeThisReplicaKnewTheQuestion_AreCounted()
    {
        var (gone, started) = (Ask(), new RoomPredictions(clock));
        gone.FindAnswers(Open)!.Add("anna", Works, Opened);

        started.Merge([gone.FindAnswers(Open)!.Share]);
        started.ShowTalk([Open]);

        Assert.Equal(1, started.Describe()[0].Answered);
    }

    [Fact]
    public void TeamsAnswers_WhileATalkAsksItsOwnQuestion_AreKept()
    {
        var room = new RoomPredictions(clock);
        room.ShowTeam([Open]);
        room.FindAnswers(Open)!.Add("anna", Works, Opened);

        room.ShowTeam([]);
        room.ShowTalk([Open with { OpenedAt = Opened.AddMinutes(1) }]);
        var inTalk = room.Describe()[0].Answered;
        room.ShowTeam([Open]);

        Assert.Equal((0, 1), (inTalk, room.Describe()[0].Answered));
    }

    [Fact]
    public void Counts_AfterARestart_StayAsStored()
    {
        ImmutableArray<Prediction> stored = [Closed with { Counts = [new(Works.Id, 7)] }];
        var room = new RoomPredictions(clock);
        room.ShowTalk(stored);

        Assert.Equal(7, room.AddCounts(stored, stored)[0].Answered);
    }

    private RoomPredictions Ask()
    {
        var room = new RoomPredictions(clock);
        room.ShowTalk([Open]);
        return room;
    }
}
