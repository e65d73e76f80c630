using System.Collections.Immutable;
using System.Numerics;

namespace DemoApp.Features.Reports.Requests;

/// <summary>
/// Counts durations in buckets that are an eighth of a power of two wide, from 64 µs to a minute: any percentile to within an eighth, in a
/// fixed 640 bytes.
/// </summary>
internal sealed class LatencyHistogram
{
    private const int Lowest = 6;
    private const int Octaves = 20;
    private const int Parts = 8;
    private readonly int[] counts = new int[Octaves * Parts];
    private int total;

    /// <param name="parts">The <see cref="Buckets"/> of each histogram.</param>
    public static LatencyHistogram Sum(params IEnumerable<ImmutableArray<int>> parts)
    {
        var sum = new LatencyHistogram();
        foreach (var buckets in parts)
        {
            sum.Add(buckets.AsSpan());
        }
        return sum;
    }

    public void Add(TimeSpan elapsed)
    {
        counts[Bucket((ulong)Math.Max(elapsed.TotalMicroseconds, 0))]++;
        total++;
    }

    public ImmutableArray<int> Buckets => [.. counts];

    public void Add(LatencyHistogram other) => Add(other.counts);

    public void Add(ReadOnlySpan<int> buckets)
    {
        for (var i = 0; i < Math.Min(counts.Length, buckets.Length); i++)
        {
            counts[i] += buckets[i];
            total += buckets[i];
        }
    }

    public void Clear()
    {
        Array.Clear(counts);
        total = 0;
    }

    /// <returns>Milliseconds no more than so much of the durations took; null without any.</returns>
    public double? Percentile(double share)
    {
        if (total == 0)
        {
            return null;
        }
        var (left, i) = ((int)Math.Ceiling(share * total), 0);
        while ((left -= counts[i]) > 0)
        {
            i++;
        }
        var width = 1L << (Lowest + (i / Parts) - 3);
        return Math.Round(((i % Parts) + Parts + 1) * width / 1000d, 2);
    }

    private static int Bucket(ulong microseconds)
    {
        var octave = BitOperations.Log2(Math.Max(microseconds, 1UL << Lowest));
        var part = (int)(Math.Max(microseconds, 1UL << Lowest) >> (octave - 3)) & (Parts - 1);
        return Math.Min(((octave - Lowest) * Parts) + part, (Octaves * Parts) - 1);
    }
}
