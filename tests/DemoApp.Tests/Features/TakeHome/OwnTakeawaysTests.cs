using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.TakeHome;
using Xunit;

namespace DemoApp.Tests.Features.TakeHome;

public sealed class OwnTakeawaysTests
{
    private static readonly Prediction Pods = new(Question.Pods.Id, PredictionState.Decided, default) { Result = "The shop timed out." };

    [Fact]
    public void Attendee_WhoTookPart_GetsTheirOwnAnswersAndWaits()
    {
        var results = OwnResults.None
            .With(ExperimentSlide.Defaults, new(ExperimentOutcome.Failed, 5500))
            .With(ExperimentSlide.Timeout, new(ExperimentOutcome.Failed, 1100))
            .With(ExperimentSlide.Hedging, new(ExperimentOutcome.Replied, 210));
        var connections = Pods with { Id = Question.Connections.Id, Result = "Some got a reply." };

        var takeaways = OwnTakeaways.Create(null, [new(Pods, Question.Pods.Answers[1]), new(connections, Own: null)], results);

        Assert.Equal(
        [
            "You predicted “is refused”. The shop timed out.",
            "With the library's defaults, you waited 5.5 s for an error. With a timeout, you waited 1.1 s for an error.",
            "Some got a reply. With hedging, you got a reply after 210 ms.",
        ], takeaways.Select(takeaway => string.Join(' ', takeaway.Observed)));
        Assert.Equal(".AddTimeout(TimeSpan.FromSeconds(1))", takeaways[1].Code.Single(line => line.IsNew).Text.Trim());
    }

    [Fact]
    public void Visitor_AfterAnOutageWithoutQuestions_GetsItsTakeaways_AndNoObservations()
    {
        var ending = new Ending("a", default, default, Downtime: true, Recovery: true) { Takeaways = Takeaways.Of(incident: null) };

        var takeaways = OwnTakeaways.Create(ending, [], OwnResults.None);

        Assert.Equal(ending.Takeaways, takeaways.Select(takeaway => takeaway.Headline));
        Assert.Empty(takeaways.SelectMany(takeaway => takeaway.Observed));
    }
}
