using DemoApp.Redis.Routes;

namespace DemoApp.Redis.Tracing;

/// <summary>Counts a site's attempts by kind, since the program started.</summary>
internal sealed class AttemptCounts
{
    private readonly long[] counts = new long[Enum.GetValues<AttemptKind>().Length];

    public long this[AttemptKind kind] => Interlocked.Read(ref counts[(int)kind]);

    /// <summary>The name of a kind in metrics and traces.</summary>
    public static string Label(AttemptKind kind) => kind.ToString().ToLowerInvariant();

    public void Add(IEnumerable<Attempt> attempts)
    {
        foreach (var attempt in attempts)
        {
            Interlocked.Increment(ref counts[(int)attempt.Kind]);
        }
    }
}
