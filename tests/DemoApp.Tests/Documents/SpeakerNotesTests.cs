using DemoApp.Features.Console;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Room;
using DemoApp.Features.Talk.Stories;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>The console reads docs/speaker-notes.md, so an edit of that page must keep its tables.</summary>
public sealed class SpeakerNotesTests
{
    private static readonly SpeakerNotes Notes = SpeakerNotes.Load();

    [Fact]
    public void Cues_CoverEveryActInOrder() => Assert.Equal(StoryActs.All, Notes.Cues.Select(cue => cue.Act).Distinct());

    [Fact]
    public void Cues_CoverEverySlideInOrder() => Assert.Equal(Slide.All.Select(slide => slide.Id), Notes.Slides.Select(cue => cue.Id));

    [Fact]
    public void RunningOrders_HaveEveryActSlideAndLesson_WithTheirTimes()
    {
        string[] acts = [.. StoryActs.All.SkipLast(1).Select(StoryActs.Title), "Takeaways", "Takeaways again", "Questions"];
        var ids = Notes.Slides.Select(cue => cue.Id).Concat(Notes.Lessons.Select(cue => cue.Id));
        var shortest = Notes.Orders[0].Parts;

        Assert.Equal([5, 12, 20], Notes.Orders.Select(order => order.Minutes));
        Assert.Equal(acts.Concat(ids).Order(), shortest.SelectMany(part => part.Names).Order());
        Assert.Equal([0, 30, 60, 120, 135, null, 195, null, 225, 255, null, null, null, null], shortest.Select(part => part.StartSeconds));
    }

    [Fact]
    public void LongestOrder_PlaysTwoLessons_AndEndsOnTheTakeaways() => Assert.Equal(
        ["Takeaways", "break-prepared", "cut-the-link", "Takeaways again"],
        Notes.Orders[^1].Parts.Where(part => part.StartSeconds is not null).Select(part => part.Names[0]).TakeLast(4));

    [Fact]
    public void LastCue_HasTheUsualTakeaways() =>
        Assert.Equal(Takeaways.Usual.Select(text => $"**{text}**"), Notes.Cues[^1].Say.Take(3).Select(line => line.Text));

    [Fact]
    public void Lines_OfTheBreak_CanBeSaidWhileThe500Lasts()
    {
        const int Seconds = 15, WordsPerSecond = 2;
        var words = Notes.Cues.Single(cue => cue.Act == Act.Break).Say.Sum(line => line.Text.Split(' ').Length);

        Assert.InRange(words, 1, Seconds * WordsPerSecond);
    }

    [Fact]
    public void Answers_HaveNoMarkdownLeft()
    {
        Assert.NotEmpty(Notes.Questions);
        Assert.All(Notes.Questions, question => Assert.DoesNotMatch(@"[`*\[\]]", question.Answer));
    }
}
