namespace DemoApp.Features.Room.Experiments;

/// <summary>Each participant's last result on each slide of one talk.</summary>
internal sealed class ResultStore(string talk)
{
    /// <summary>This many fit into a replica's ConfigMap beside the rest of its record.</summary>
    private const int MaxShared = 3000;

    private readonly Lock gate = new();
    private readonly Dictionary<ExperimentSlide, LastValues<ExperimentResult>> bySlide = ExperimentSlide.InOrder.ToDictionary(
        slide => slide, _ => new LastValues<ExperimentResult>((result, other) => result.WaitedMs.CompareTo(other.WaitedMs)));

    public string Talk => talk;

    /// <summary>Keeps the result unless a later one of that participant is known.</summary>
    /// <param name="endedAt">The Unix time in milliseconds.</param>
    public void Add(ExperimentSlide slide, string key, ExperimentResult result, long endedAt)
    {
        lock (gate)
        {
            bySlide[slide].TrySet(key, result, endedAt);
        }
    }

    /// <summary>The order is that of the keys, so it is the same on every replica.</summary>
    public ImmutableArray<ExperimentResult> List(ExperimentSlide slide)
    {
        lock (gate)
        {
            return [.. bySlide[slide].ByAttendee.Select(pair => pair.Value.Value)];
        }
    }

    public OwnResults FindOwn(string key)
    {
        lock (gate)
        {
            var answered = bySlide.Where(pair => pair.Value.ByAttendee.ContainsKey(key));
            return new(answered.ToImmutableDictionary(pair => pair.Key, pair => pair.Value.ByAttendee[key].Value));
        }
    }

    public ExperimentShare CreateShare(ExperimentSlide slide)
    {
        lock (gate)
        {
            var latest = bySlide[slide].ByAttendee.OrderByDescending(pair => pair.Value.At).Take(MaxShared)
                .ToLookup(pair => pair.Value.Value.Outcome);
            return new(talk, slide.Id, Pack(latest[ExperimentOutcome.Replied]), Pack(latest[ExperimentOutcome.Failed]));
        }
    }

    /// <summary>Adds another replica's results. Anyone with kubectl can edit its record, so what does not fit is left out.</summary>
    public void Merge(ExperimentShare share)
    {
        if (share.Talk == talk && ExperimentSlide.Find(share.Slide) is { } slide)
        {
            Merge(slide, ExperimentOutcome.Replied, share.Replied);
            Merge(slide, ExperimentOutcome.Failed, share.Failed);
        }
    }

    private static Dictionary<string, long[]> Pack(IEnumerable<KeyValuePair<string, Timed<ExperimentResult>>> results) =>
        results.ToDictionary(pair => pair.Key, long[] (pair) => [pair.Value.At, (long)Math.Round(pair.Value.Value.WaitedMs * 1000)]);

    private void Merge(ExperimentSlide slide, ExperimentOutcome outcome, IReadOnlyDictionary<string, long[]> packed)
    {
        foreach (var (key, numbers) in packed)
        {
            if (numbers is [var endedAt, >= 0 and var microseconds])
            {
                Add(slide, key, new(outcome, microseconds / 1000.0), endedAt);
            }
        }
    }
}
