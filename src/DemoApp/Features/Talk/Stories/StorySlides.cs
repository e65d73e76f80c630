using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Questions;
using DemoApp.Redis;

namespace DemoApp.Features.Talk.Stories;

/// <summary>Decides which slides fit what a talk has observed. Only the presenter moves from one to the next. It is pure.</summary>
internal static class StorySlides
{
    /// <summary>Lists the slides of the talk's wait, and takes away the shown one if it no longer fits.</summary>
    public static StoryView Follow(StoryView story, PredictionFacts facts)
    {
        if (story is { Next: Act.Healthy, SeenSlides: [_, ..] })
        {
            story = story with { SeenSlides = [] };
        }

        var fitting = FindSlidesOfWait(story).RemoveAll(slide => !Fits(slide, story, facts));
        if (fitting.SequenceEqual(story.Slides))
        {
            return story;
        }
        return story with { Slides = fitting, Slide = fitting.FirstOrDefault(slide => slide == story.Slide) };
    }

    /// <param name="slide">Null shows the clusters again. One that is not listed changes nothing.</param>
    public static StoryView Show(StoryView story, string? slide)
    {
        if (slide is null)
        {
            return story with { Slide = null };
        }
        return story.Slides.Contains(slide) ? story with { Slide = slide, SeenSlides = [.. story.SeenSlides.Union([slide])] } : story;
    }

    /// <returns>The question that the slide asks, or whose result it has. Null for any other slide.</returns>
    public static Question? FindQuestion(string? slide) => slide switch
    {
        Slides.AskPods or Slides.ResultPods => Question.Pods,
        Slides.AskConnections or Slides.ResultConnections => Question.Connections,
        _ => null,
    };

    private static ImmutableArray<string> FindSlidesOfWait(StoryView story)
    {
        // After an act has failed, the next press tries it again.
        if (story is not { HasSlides: true, NextAt: null, BegunAt: null, Attempt: 0 })
        {
            return [];
        }
        return story.Next switch
        {
            Act.Break => [Slides.AskPods],
            Act.Federate => [Slides.ResultPods, Slides.Defaults, Slides.Timeout, Slides.AskConnections],
            Act.Repair => [Slides.OneConnection, Slides.ResultConnections, Slides.Hedging],
            _ => [],
        };
    }

    private static bool Fits(string slide, StoryView story, PredictionFacts facts)
    {
        var prediction = story.Predictions?.FirstOrDefault(asked => asked.Id == FindQuestion(slide)?.Id);
        var cluster = facts.Cluster.Facts;
        return slide switch
        {
            Slides.AskPods or Slides.AskConnections => prediction is { State: PredictionState.Open },
            Slides.ResultPods => HasResult(prediction, wasSeen: story.SeenSlides.Contains(Slides.AskPods)),
            Slides.ResultConnections => HasResult(prediction, wasSeen: story.SeenSlides.Contains(Slides.AskConnections)),
            Slides.Defaults or Slides.Timeout => !cluster.IsDatabaseServing,
            _ => cluster.Route == TestdbRoute.Federated && facts is { HasFederatedBoth: true, Endpoints.Length: > 1 },
        };
    }

    /// <summary>The outage decides a closed question a moment after the wait begins. A quick press must not skip its result.</summary>
    private static bool HasResult(Prediction? prediction, bool wasSeen) =>
        prediction is { State: PredictionState.Closed or PredictionState.Decided } && (wasSeen || prediction.Answered > 0);
}
