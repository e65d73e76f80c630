using System.Collections.Concurrent;

namespace DemoApp.Platform.Background;

/// <summary>Counts the occurrences of each problem until it is solved, so that one which repeats does not fill the log.</summary>
internal sealed class RepeatedProblems
{
    private readonly ConcurrentDictionary<string, long> counts = new(StringComparer.Ordinal);

    /// <summary>Counts an occurrence, and returns how many there have been.</summary>
    public long Count(string problem) => counts.AddOrUpdate(problem, 1, (_, before) => before + 1);

    /// <summary>Counts an occurrence, and returns whether it is the first.</summary>
    public bool IsNew(string problem) => Count(problem) == 1;

    public bool Contains(string problem) => counts.ContainsKey(problem);

    /// <summary>Notes that the problem is solved, so that its next occurrence is new again.</summary>
    public void Clear(string problem) => counts.TryRemove(problem, out _);
}
