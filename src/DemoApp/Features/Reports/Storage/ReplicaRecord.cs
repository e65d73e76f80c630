using DemoApp.Features.Audience;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Reports.Storage;

/// <summary>What one process of DemoApp tells the other replicas.</summary>
/// <param name="At">Its last heartbeat.</param>
/// <param name="Runs">Its shares of the current run, and of those that have just ended.</param>
internal sealed record ReplicaRecord(
    string Name, DateTimeOffset StartedAt, DateTimeOffset At, bool HasStopped, IReadOnlyList<RunShare> Runs,
    [property: AddedLater] AudienceShare Audience)
{
    public static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(4);

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    /// <summary>The answers to the room's question. Null while there is none.</summary>
    public AnswerShare? Answers { get; init; }

    /// <summary>The answers to the question before it. A replica that has stalled may not have published the last ones yet.</summary>
    public AnswerShare? EarlierAnswers { get; init; }

    /// <summary>The results on the slide of the experiment that is shown. Null while there is none.</summary>
    public ExperimentShare? Experiment { get; init; }

    public bool IsAliveAt(DateTimeOffset time) => time < (HasStopped ? At : At + Timeout);
}
