namespace DemoApp.Features.Room.Experiments;

/// <summary>Each participant's last result on each slide of one talk.</summary>
internal sealed class ResultStore(string talk)
{
    /// <summary>This many fit into a replica's ConfigMap beside the rest of its record.</summary>
    private const int MaxShared = 3000;

    /// <summary>A client can invent cookies, so a slide counts no more participants than this.</summary>
    private const int MaxCounted = 20_000;

    private readonly Lock gate = new();
    private readonly Dictionary<ExperimentSlide, SortedDictionary<string, Entry>> bySlide =
        ExperimentSlide.InOrder.ToDictionary(slide => slide, _ => new SortedDictionary<string, Entry>(StringComparer.Ordinal));

    public string Talk => talk;

    /// <summary>Keeps the result unless a later one of that participant is known.</summary>
    /// <param name="endedAt">The Unix time in milliseconds.</param>
    public void Add(ExperimentSlide slide, string key, ExperimentResult result, long endedAt)
    {
        lock (gate)
        {
            var entries = bySlide[slide];
            var isNews = entries.TryGetValue(key, out var known) ? endedAt >= known.EndedAt : entries.Count < MaxCounted;
            if (isNews)
            {
                entries[key] = new(result, endedAt);
            }
        }
    }

    /// <summary>The order is that of the keys, so it is the same on every replica.</summary>
    public ImmutableArray<ExperimentResult> List(ExperimentSlide slide)
    {
        lock (gate)
        {
            return [.. bySlide[slide].Values.Select(entry => entry.Result)];
        }
    }

    public ExperimentShare CreateShare(ExperimentSlide slide)
    {
        lock (gate)
        {
            var latest = bySlide[slide].OrderByDescending(pair => pair.Value.EndedAt).Take(MaxShared)
                .ToLookup(pair => pair.Value.Result.Outcome);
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

    private static Dictionary<string, long[]> Pack(IEnumerable<KeyValuePair<string, Entry>> entries) => entries.ToDictionary(
        pair => pair.Key, long[] (pair) => [pair.Value.EndedAt, (long)Math.Round(pair.Value.Result.WaitedMs * 1000)]);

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

    private readonly record struct Entry(ExperimentResult Result, long EndedAt);
}
