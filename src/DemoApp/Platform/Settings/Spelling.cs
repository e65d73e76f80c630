namespace DemoApp.Platform.Settings;

/// <summary>Suggests a known name for a misspelt one.</summary>
internal static class Spelling
{
    private const int MaxDistance = 3;

    /// <returns>Null if no name is close enough. Fewer than half of the word's letters may be wrong.</returns>
    public static string? FindNearest(string word, IEnumerable<string> known) =>
        known.Select(name => (Name: name, Distance: Distance(name, word))).MinBy(one => one.Distance) is var (name, distance)
            && distance <= MaxDistance && distance * 2 < word.Length ? name : null;

    /// <summary>Computes the Levenshtein distance, ignoring case.</summary>
    public static int Distance(string a, string b)
    {
        var row = Enumerable.Range(0, b.Length + 1).ToArray();
        for (var i = 1; i <= a.Length; i++)
        {
            var before = row[0]++;
            for (var j = 1; j <= b.Length; j++)
            {
                var changed = before + (char.ToUpperInvariant(a[i - 1]) == char.ToUpperInvariant(b[j - 1]) ? 0 : 1);
                (before, row[j]) = (row[j], Math.Min(changed, Math.Min(row[j], row[j - 1]) + 1));
            }
        }
        return row[^1];
    }
}
