namespace DemoApp.Platform.Settings;

/// <summary>Suggests a known name for a misspelt one.</summary>
internal static class Spelling
{
    private const int MaxDistance = 3;

    /// <returns>Null if no name is close enough. Fewer than half of the word's letters may be wrong.</returns>
    public static string? FindNearest(string word, IEnumerable<string> known)
    {
        var (nearest, distance) = known.Select(name => (Name: name, Distance: Distance(name, word))).MinBy(match => match.Distance);
        var isClose = distance <= MaxDistance && distance * 2 < word.Length;
        return isClose ? nearest : null;
    }

    /// <summary>Counts the letters that are missing, extra or wrong, ignoring case. Two swapped neighbours count as one.</summary>
    public static int Distance(string a, string b)
    {
        (a, b) = (a.ToUpperInvariant(), b.ToUpperInvariant());
        // Each cell has the distance between the first i letters of a and the first j letters of b.
        var distances = new int[a.Length + 1, b.Length + 1];
        for (var i = 0; i <= a.Length; i++)
        {
            for (var j = 0; j <= b.Length; j++)
            {
                distances[i, j] = i == 0 || j == 0 ? i + j : Cheapest(i, j);
            }
        }
        return distances[a.Length, b.Length];

        int Cheapest(int i, int j)
        {
            var replaced = distances[i - 1, j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
            var best = Math.Min(replaced, Math.Min(distances[i - 1, j], distances[i, j - 1]) + 1);
            if (i < 2 || j < 2)
            {
                return best;
            }
            var isSwapped = a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
            return isSwapped ? Math.Min(best, distances[i - 2, j - 2] + 1) : best;
        }
    }
}
