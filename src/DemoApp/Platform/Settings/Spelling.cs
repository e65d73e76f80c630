namespace DemoApp.Platform.Settings;

/// <summary>Finds the word that somebody meant.</summary>
internal static class Spelling
{
    /// <summary>Further apart than this, two words are two words.</summary>
    private const int Misspelt = 3;

    /// <returns>Null: none is near enough. Of a short word, less than half may be wrong.</returns>
    public static string? Nearest(string word, IEnumerable<string> known) =>
        known.Select(name => (Name: name, Distance: Distance(name, word))).MinBy(one => one.Distance) is var (name, distance)
            && distance <= Misspelt && distance * 2 < word.Length ? name : null;

    /// <summary>How many letters have to be added, removed or changed.</summary>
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
