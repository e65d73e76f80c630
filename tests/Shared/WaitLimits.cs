using System.Collections.Concurrent;

namespace DemoApp.Testing;

/// <summary>
/// Decides how long a wait may take. After a wait has used up its whole time, the run is red whatever follows. Later waits for the same
/// thing then get less, so that one defect does not cost the whole time in each test. No limit of a green run changes.
/// </summary>
internal sealed class WaitLimits(TimeSpan full)
{
    private static readonly TimeSpan Repeated = TimeSpan.FromSeconds(20);

    /// <summary>The test in which each wait has first timed out.</summary>
    private readonly ConcurrentDictionary<string, string> timedOut = new(StringComparer.Ordinal);

    public TimeSpan Get(string what) => timedOut.ContainsKey(what) ? Repeated : full;

    /// <returns>The start of the failure's message.</returns>
    public string RecordTimeout(string what, string test) => timedOut.TryAdd(what, test)
        ? Describe(what, full)
        : $"{Describe(what, Repeated)} It had less time, because the same wait has failed in {timedOut[what]}. Read that failure first.";

    public static string Describe(string what, TimeSpan limit) => $"Not seen within {limit.TotalSeconds:0} s: {what}.";
}
