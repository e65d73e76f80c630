namespace DemoApp.Lab.Database.ActiveActive.DataTypes;

/// <summary>
/// Describes a string by its difference from another. It is only an encoding: the effect still writes the whole string, so the last write
/// wins.
/// </summary>
/// <param name="Base">The entry that holds the other string; none stands for the empty string.</param>
/// <param name="Length">The length of the result. Bytes that neither the base nor a range gives are zero.</param>
internal sealed record TextPatch(Dot Base, int Length, TextRange[] Ranges)
{
    /// <summary>A shorter string is written whole, which costs little and needs no <see cref="TextHistory"/>.</summary>
    public const int MinTextBytes = 4096;

    public long Bytes => Ranges.Sum(range => (long)range.Bytes.Length);

    /// <summary>Finds the ranges in which a string differs from a base.</summary>
    /// <returns>Null if more than half of it differs.</returns>
    public static TextPatch? Diff(Dot from, ReadOnlySpan<byte> baseText, byte[] text)
    {
        const int RangeBytes = 64;
        var ranges = new List<TextRange>();
        var at = baseText.CommonPrefixLength(text);
        while (at < text.Length)
        {
            if (ranges.Count * RangeBytes > text.Length / 2)
            {
                return null;
            }

            var end = Math.Min(at + RangeBytes, text.Length);
            ranges.Add(new TextRange(at, text[at..end]));
            at = end + baseText[Math.Min(end, baseText.Length)..].CommonPrefixLength(text.AsSpan(end));
        }

        return new TextPatch(from, text.Length, [.. ranges]);
    }

    /// <summary>Applies a chain of patches with one copy of the string. The lengths must only grow, or only shrink.</summary>
    public static byte[] Apply(ReadOnlySpan<byte> text, params ReadOnlySpan<TextPatch> chain)
    {
        var result = new byte[chain[^1].Length];
        Overwrite(result, 0, text);
        foreach (var patch in chain)
        {
            foreach (var range in patch.Ranges)
            {
                Overwrite(result, range.Offset, range.Bytes);
            }
        }

        return result;
    }

    /// <summary>Creates the patch that leads from this patch's result back to its base.</summary>
    /// <param name="result">The entry that holds the result.</param>
    public TextPatch Invert(byte[] baseText, Dot result) => new(result, baseText.Length,
    [
        .. Ranges.Where(range => range.Offset < baseText.Length).Select(range =>
            range with { Bytes = baseText[range.Offset..Math.Min(baseText.Length, range.Offset + range.Bytes.Length)] }),
    ]);

    private static void Overwrite(Span<byte> text, int offset, ReadOnlySpan<byte> bytes)
    {
        if (offset < text.Length)
        {
            bytes[..Math.Min(bytes.Length, text.Length - offset)].CopyTo(text[offset..]);
        }
    }
}

internal readonly record struct TextRange(int Offset, byte[] Bytes);
