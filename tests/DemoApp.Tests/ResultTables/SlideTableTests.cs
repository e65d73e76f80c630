using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Talk.Stories;
using Xunit;

namespace DemoApp.Tests.ResultTables;

/// <summary>A row has the next act, the slides that the room has seen, and the words of <see cref="Situation"/>.</summary>
public sealed class SlideTableTests
{
    private const string Silent = "ok, recovering, silent, silent";

    [Fact]
    public void Slides_OfEachWait_AreAsTheTableSays() =>
        Table.Check("slides.txt", row => [Field.List("slides", Play(row).Slides.DefaultIfEmpty("none"))]);

    [Fact]
    public void Slide_WhileItFits_StaysHoweverLongThePresenterTalks()
    {
        var story = StorySlides.Show(Play($"Federate; ask-pods; {Silent}"), "result-pods");

        Assert.Same(story, StorySlides.Follow(story, Observe($"{Silent}, silent after=3600")));
    }

    [Fact]
    public void Slide_ThatNoLongerFits_LeavesTheStage()
    {
        var story = StorySlides.Show(Play($"Federate; ask-pods; {Silent}"), "timeout");

        Assert.Equal(("timeout", null), (story.Slide, StorySlides.Follow(story, Observe($"{Silent}, ok")).Slide));
    }

    [Theory]
    [InlineData("silent route=testdb-federated", "reconnect")]
    [InlineData("silent federated route=group", null)]
    public void Slide_AboutTheFederatedService_OutlastsItsEndpoints_ButNotItsRoute(string next, string? shown)
    {
        const string FailedOver = $"{Silent}, silent federated route=testdb-federated";
        var story = StorySlides.Show(Play($"Repair; ; {FailedOver}"), "reconnect");

        Assert.Equal(shown, StorySlides.Follow(story, Observe($"{FailedOver}, {next}")).Slide);
    }

    [Fact]
    public void Talk_ThatAnEarlierReleaseLeftOnHedging_ShowsTheClusters_AndOffersReconnect()
    {
        const string FailedOver = $"{Silent}, silent federated route=testdb-federated";
        var stored = Play($"Repair; hedging; {FailedOver}") with { Slides = ["one-connection", "hedging"], Slide = "hedging" };

        var story = StorySlides.Follow(stored, Observe(FailedOver));

        Assert.Equal(["one-connection", "reconnect"], story.Slides);
        Assert.Null(story.Slide);
    }

    [Fact]
    public void Slide_OfAnotherWait_IsNotShown() => Assert.Null(StorySlides.Show(Play("Break; ; ok"), "reconnect").Slide);

    [Fact]
    public void Wait_WithoutSlidesOrAfterAFailedAct_HasNone()
    {
        var story = Play("Break; ; ok");

        Assert.Empty(StorySlides.Follow(story with { HasSlides = false }, Observe("ok")).Slides);
        Assert.Empty(StorySlides.Follow(story with { Attempt = 1 }, Observe("ok")).Slides);
    }

    private static PredictionFacts Observe(string observations) => PredictionObserver.Observe("a", Situation.Play(observations).World, []);

    private static StoryView Play(string row)
    {
        var cells = row.Split(';', StringSplitOptions.TrimEntries);
        var story = new StoryView(Act.Healthy, Enum.Parse<Act>(cells[0]), 1, Pause: null, Repeat: false, Rehearsal: false)
        {
            HasSlides = true,
            SeenSlides = [.. cells[1].Split(' ')],
        };
        var observations = cells[2].Split(", ");
        for (var count = 1; count <= observations.Length; count++)
        {
            var facts = Observe(string.Join(", ", observations[..count]));
            story = StorySlides.Follow(story with { Predictions = PredictionRules.Next(story.Predictions ?? [], facts) }, facts);
        }
        return story;
    }
}
