using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Html;
using DemoApp.Redis;

namespace DemoApp.Features.Room.Phones;

/// <summary>Decides what the card above the attendees' pages shows. It only reads memory, so a fail page can use it.</summary>
internal sealed class RoomCards(RoomPredictions predictions, ExperimentRunner experiment, AttendeeAnswers answers)
{
    /// <summary>Changes whenever the pages have to show something else. Null while the room is shown nothing.</summary>
    public string? FindVersion(bool hasTakeaways) => FindSubject(hasTakeaways)?.Version;

    /// <param name="site">The shop whose page gets the card.</param>
    /// <param name="hasTakeaways">Whether the stage shows the takeaways. The card then offers the page to take home.</param>
    public RoomCardModel Create(HttpContext http, string? site, bool hasTakeaways)
    {
        answers.Restore(http);
        var subject = FindSubject(hasTakeaways);
        var card = new RoomCardModel { Site = site, Version = subject?.Version };
        // The console and the stage show all this themselves, and their framed shop is no phone.
        if (http.Request.IsFramed())
        {
            return card;
        }
        return card with { Content = subject?.Describe(http), WasAnswerLate = LateAnswerCookie.IsSet(http.Request) };
    }

    private Subject? FindSubject(bool hasTakeaways)
    {
        if (experiment.Current is { Shown: var shown })
        {
            return new(shown.Slide.Id, http => DescribeStopwatch(http, shown.Slide));
        }

        var question = predictions.Shown;
        // A team can reach its ending while its last result is still shown.
        if (hasTakeaways && question?.State != PredictionState.Open)
        {
            return new("takeaways", _ => new TakeawaysCard());
        }
        return question is null ? null : new(RoomPredictions.VersionOf(question), http => answers.Describe(http, question));
    }

    private StopwatchCard DescribeStopwatch(HttpContext http, ExperimentSlide slide)
    {
        // The cookie outlasts a restart, and the connection that its result tells of does not.
        var isOutdated = slide.Service == TestdbRoute.Federated
            && ExperimentCookie.ReadCounted(http.Request, experiment.Results).Find(slide) is null;
        if (isOutdated || ExperimentCookie.Read(http.Request, experiment.Results).Describe(slide) is not { } last)
        {
            return new(slide.Id, slide.Title, Last: null);
        }

        var outcome = last.Outcome == ExperimentOutcome.Replied ? "replied" : "failed";
        return new(slide.Id, slide.Title, new(outcome, last.Wait, last.Sentence));
    }

    /// <summary>What the room sees. It is read once for a card, so that the card's version belongs to its content.</summary>
    private sealed record Subject(string Version, Func<HttpContext, CardContent> Describe);
}
