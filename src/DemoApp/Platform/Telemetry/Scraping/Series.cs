namespace DemoApp.Platform.Telemetry.Scraping;

/// <summary>One line of a family, or for a histogram one set of them: a value for one set of labels.</summary>
/// <param name="labels">In the order the instrument gives them.</param>
/// <param name="bounds">Upper bounds of a histogram's buckets; null: no histogram.</param>
internal sealed class Series(KeyValuePair<string, object?>[] labels, double[]? bounds)
{
    private readonly long[] buckets = new long[bounds?.Length + 1 ?? 0];

    public KeyValuePair<string, object?>[] Labels => labels;

    /// <summary>Of a histogram: the sum of all that was measured.</summary>
    public double Value { get; private set; }

    public ReadOnlySpan<long> Buckets => buckets;

    public void Set(double value) => Value = value;

    public void Add(double value)
    {
        Value += value;
        if (bounds is not null)
        {
            var n = 0;
            while (n < bounds.Length && value > bounds[n])
            {
                n++;
            }
            buckets[n]++;
        }
    }

    public bool Has(ReadOnlySpan<KeyValuePair<string, object?>> others)
    {
        if (others.Length != labels.Length)
        {
            return false;
        }
        for (var i = 0; i < others.Length; i++)
        {
            if (!Equals(labels[i].Value, others[i].Value) || labels[i].Key != others[i].Key)
            {
                return false;
            }
        }
        return true;
    }
}
