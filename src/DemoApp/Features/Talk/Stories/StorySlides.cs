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

        var fitting = FindSlidesOfWait(story)
            .Where(slide => slide.Fits(facts, story.Predictions ?? [], story.SeenSlides) || Stays(slide, story, facts))
            .Select(slide => slide.Id).ToImmutableArray();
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

    /// <summary>The federated Service's endpoints come and go with the other clusters, and those must not move the talk.</summary>
    private static bool Stays(Slide slide, StoryView story, PredictionFacts facts) => story.Slides.Contains(slide.Id)
        && slide is ExperimentSlide { Service: TestdbRoute.Federated } && facts.Cluster.Facts.Route == TestdbRoute.Federated;

    private static IEnumerable<Slide> FindSlidesOfWait(StoryView story)
    {
        // After an act has failed, the next press tries it again.
        var isWaiting = story is { HasSlides: true, NextAt: null, BegunAt: null, Attempt: 0 };
        return Slide.All.Where(slide => isWaiting && slide.Before == story.Next);
    }
}
