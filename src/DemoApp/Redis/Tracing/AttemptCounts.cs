using System.Collections.Immutable;

namespace DemoApp.Redis.Tracing;

/// <summary>Why a call was sent.</summary>
internal enum AttemptKind
{
    First,

    /// <summary>The one before failed.</summary>
    Retry,

    /// <summary>The one before is not answered yet; it runs beside.</summary>
    Hedge,
}

/// <summary>What it took to get answers, since the program began.</summary>
internal sealed class AttemptCounts
{
    private readonly long[] counts = new long[Kinds.Length];

    public static ImmutableArray<AttemptKind> Kinds { get; } = [AttemptKind.First, AttemptKind.Retry, AttemptKind.Hedge];

    public static string Word(AttemptKind kind) => kind switch
    {
        AttemptKind.First => "first",
        AttemptKind.Retry => "retry",
        _ => "hedge",
    };

    public void Count(AttemptKind kind) => Interlocked.Increment(ref counts[(int)kind]);

    public long Of(AttemptKind kind) => Interlocked.Read(ref counts[(int)kind]);
}
