using System.Globalization;

namespace DemoApp.Features.Operations.Stories;

/// <summary>What a presenter can say to a story, also from another replica. To stop it is to cancel the operation.</summary>
internal enum StoryWord
{
    Pause,
    Next,
}

/// <summary>Brings such words to the story. Pure, but for the text that makes each word another one.</summary>
internal static class StoryCommands
{
    public static OperationView Obey(OperationView view, StoryWord word, DateTimeOffset now) =>
        word == StoryWord.Pause ? StoryMachine.Pause(view) : StoryMachine.Next(view, now);

    /// <summary>Of several open pages the largest counts: the others are not the projector's.</summary>
    public static bool IsNews(StoryView story, StageSight stage) => story.Rehearsal
        && (story.Stage is not { } last || (stage.At - last.At is var age && age >= TimeSpan.FromSeconds(1)
            && (age > StageSight.Fresh || stage.Width * (long)stage.Height >= last.Width * (long)last.Height)));

    public static OperationView Note(OperationView view, StageSight stage) => view with { Story = view.Story! with { Stage = stage } };

    public static string Text(StoryWord word) => string.Create(CultureInfo.InvariantCulture, $"{word} {Guid.NewGuid():N}");

    /// <param name="ask">As <see cref="Text"/> wrote it; heard before, it says nothing new. Null: nobody has said anything.</param>
    public static OperationView Hear(OperationView view, string? ask, StageSight? stage, DateTimeOffset now)
    {
        if (stage is not null && stage.At > (view.Story!.Stage?.At ?? DateTimeOffset.MinValue))
        {
            view = Note(view, stage);
        }
        if (ask is null || ask == view.Story!.Asked)
        {
            return view;
        }
        view = view with { Story = view.Story with { Asked = ask } };
        return Enum.TryParse<StoryWord>(ask.Split(' ')[0], out var word) ? Obey(view, word, now) : view;
    }
}
