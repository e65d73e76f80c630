using DemoApp.Features.Room.Experiments;

namespace DemoApp.Features.Room;

/// <summary>One of the four slides on which the room's phones send requests through a simpler client than the shop's.</summary>
/// <param name="Id">The slide's name in a talk.</param>
/// <param name="Title">What a phone shows above its stopwatch.</param>
internal sealed record ExperimentSlide(string Id, string Title)
{
    public static ExperimentSlide Defaults { get; } = new("defaults", "Your request, with the library's defaults");

    public static ExperimentSlide Timeout { get; } = new("timeout", "Your request, with a timeout");

    public static ExperimentSlide OneConnection { get; } = new("one-connection", "Your request, over your one connection");

    public static ExperimentSlide Hedging { get; } = new("hedging", "Your request, with hedging");

    public static ImmutableArray<ExperimentSlide> InOrder { get; } = [Defaults, Timeout, OneConnection, Hedging];

    /// <summary>The C# of this slide's client.</summary>
    public ImmutableArray<CodeLine> Code => ExperimentCode.Read(Id);

    public static ExperimentSlide? Find(string? id) => InOrder.FirstOrDefault(slide => slide.Id == id);
}
