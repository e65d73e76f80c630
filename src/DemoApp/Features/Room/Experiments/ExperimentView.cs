namespace DemoApp.Features.Room.Experiments;

/// <summary>The experiment's slide, as the stage draws it from top to bottom. An empty list or a null is left out.</summary>
/// <param name="Slide">One of defaults, timeout, one-connection and reconnect.</param>
/// <param name="Cluster">The phones of this cluster's shop take part.</param>
/// <param name="Replied">How many attendees got a reply to their last request on this slide. Test clients never count.</param>
/// <param name="Failed">How many got an error.</param>
/// <param name="AreTestClients">Whether the words, bars and dots are about test clients, because no phone takes part.</param>
/// <param name="Headline">What the requests got.</param>
/// <param name="Explanation">What the client does.</param>
/// <param name="Code">The client's C#, taken from the source that runs.</param>
/// <param name="Bars">The median waits. Only defaults and timeout have them.</param>
/// <param name="Dots">An outcome for each phone, in a stable order, and 400 at most. Only one-connection and reconnect have them.</param>
/// <param name="Legend">A text for each outcome among the dots.</param>
/// <param name="Conclusion">What follows from the results.</param>
/// <param name="Note">Says that test clients take part, or that the dots are a sample.</param>
internal sealed record ExperimentView(
    string Slide, string Cluster, int Replied, int Failed, bool AreTestClients, string Headline, string? Explanation,
    ImmutableArray<CodeLine> Code, ImmutableArray<WaitBar> Bars, ImmutableArray<ExperimentOutcome> Dots,
    ImmutableArray<DotLegend> Legend, string? Conclusion, string? Note)
{
    /// <summary>Whether the stage shows the code. It does not if that is only DemoApp's own plumbing.</summary>
    public bool ShowsCode { get; init; } = true;

    /// <summary>The drawing that takes the place of the dots and their legend. It is null while the cause is hidden.</summary>
    public ConnectionsView? Connections { get; init; }
}

/// <param name="Label">Names the client.</param>
/// <param name="Outcome">What most of its requests got.</param>
/// <param name="WaitedMs">Their median wait, in milliseconds.</param>
/// <param name="Wait">The same for people, such as "5.5 s".</param>
/// <param name="IsCurrent">Whether this is the slide's own client. The others are there for comparison.</param>
internal sealed record WaitBar(string Label, ExperimentOutcome Outcome, double WaitedMs, string Wait, bool IsCurrent);

/// <param name="Outcome">The kind of dot.</param>
/// <param name="Text">Their number and wait, such as "33 replies after 3.0 ms".</param>
internal sealed record DotLegend(ExperimentOutcome Outcome, string Text);
