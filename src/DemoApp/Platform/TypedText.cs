using System.Text;

namespace DemoApp.Platform;

/// <summary>
/// Makes text that a person typed safe to show to others. Joiners and direction marks stay, because Persian, Indic scripts and emoji need
/// them.
/// </summary>
internal static class TypedText
{
    /// <summary>Counts code points, so that a script outside the Basic Multilingual Plane gets the same limit.</summary>
    public static int Length(string text) => text.EnumerateRunes().Count();

    /// <summary>Returns at most <paramref name="maxLength"/> code points on one line, without bidirectional controls.</summary>
    public static string Clean(string text, int maxLength) =>
        string.Concat(text.EnumerateRunes().Where(rune => !IsBidiControl(rune)).Take(maxLength).Select(Printable));

    /// <summary>These are the embeddings, overrides and isolates. An unterminated one also affects the rest of the line.</summary>
    private static bool IsBidiControl(Rune rune) => rune.Value is (>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069);

    /// <summary>U+2028 and U+2029 break lines, and XML, as used in a workbook, forbids U+FFFE and U+FFFF.</summary>
    private static bool IsUnprintable(Rune rune) => Rune.IsControl(rune) || rune.Value is 0x2028 or 0x2029 or 0xFFFE or 0xFFFF;

    private static Rune Printable(Rune rune) => IsUnprintable(rune) ? Rune.ReplacementChar : rune;
}
