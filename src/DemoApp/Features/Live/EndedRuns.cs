using DemoApp.Features.Diagnosis;

namespace DemoApp.Features.Live;

/// <summary>The runs that Reports has seen end, so that an ending names its own report even after a later stumble.</summary>
internal sealed class EndedRuns
{
    private const int MaxRuns = 100;

    private ImmutableList<Run> runs = [];

    /// <summary>Replaces the run that began at that time, because replicas may agree on another id after its end.</summary>
    public void Add(string id, DateTimeOffset beganAt, DateTimeOffset? endedAt) => ImmutableInterlocked.Update(ref runs, known =>
        [.. known.RemoveAll(run => run.BeganAt == beganAt).Add(new(id, beganAt, endedAt)).OrderBy(run => run.BeganAt).TakeLast(MaxRuns)]);

    /// <summary>An outage belongs to the first run that ended after it began. While that run goes on, it has the latest report.</summary>
    public Ending AddReport(Ending ending) =>
        ending with { Report = ending.Report ?? runs.Find(run => run.EndedAt > ending.BeganAt)?.Id };

    private sealed record Run(string Id, DateTimeOffset BeganAt, DateTimeOffset? EndedAt);
}
