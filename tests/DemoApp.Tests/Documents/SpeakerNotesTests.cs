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
