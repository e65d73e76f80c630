using System.Collections.Immutable;

namespace DemoApp.Features.Lessons;

/// <param name="Offers">The three lessons, in their order.</param>
/// <param name="Next">The id of the lesson that a clicker starts. Null after the last one.</param>
/// <param name="Current">The lesson that is playing, or that has ended with nothing happening since.</param>
internal sealed record LessonsView(ImmutableArray<LessonOffer> Offers, string? Next, LessonView? Current);

/// <param name="Id">The last part of the path that starts it.</param>
/// <param name="Title">Its name for people.</param>
/// <param name="Unavailable">Why it cannot start now. Null if it can.</param>
internal sealed record LessonOffer(string Id, string Title, string? Unavailable);

/// <param name="Id">The id of its offer.</param>
/// <param name="Title">Its name for people.</param>
/// <param name="Cluster">The cluster that fails.</param>
/// <param name="Headline">What the room is to see, and at the end what it has seen.</param>
/// <param name="Text">Explains the headline.</param>
internal sealed record LessonView(string Id, string Title, string Cluster, string Headline, string Text)
{
    /// <summary>Null while it plays.</summary>
    public DateTimeOffset? FinishedAt { get; init; }

    /// <summary>Whether it has shown what it announced. Null while it plays.</summary>
    public bool? AsAnnounced { get; init; }

    /// <summary>The number of all visits as each cluster's database has it. Only the cut link has these.</summary>
    public ImmutableDictionary<string, long> Visits { get; init; } = [];

    /// <summary>How many visits DemoApp itself has made, so that the lesson also works in an empty room.</summary>
    public int OwnVisits { get; init; }

    /// <summary>How many of those failed.</summary>
    public int OwnVisitsFailed { get; init; }

    /// <summary>What it has measured. It is empty until the end, and if the lesson stopped early.</summary>
    public ImmutableArray<LessonFigure> Figures { get; init; } = [];

    /// <summary>The reports whose timelines show the result. The lesson's own is the last.</summary>
    public ImmutableArray<LessonTimeline> Timelines { get; init; } = [];
}

/// <param name="Id">failedRequests, failedRequestsInOutage, writesLost, or "writes." and a cluster's name.</param>
/// <param name="Value">A number of requests or writes.</param>
/// <param name="Label">The words that follow the number.</param>
internal sealed record LessonFigure(string Id, long Value, string Label);

/// <param name="Title">Its heading.</param>
/// <param name="Report">The report's id.</param>
/// <param name="Cluster">The cluster whose shop and database it shows.</param>
internal sealed record LessonTimeline(string Title, string Report, string Cluster);
