using System.Buffers;

namespace DemoApp.Kubernetes;

/// <summary>
/// Lines that are shown to be copied into a terminal: for a POSIX shell each name in them is one word, and runs nothing.
/// </summary>
internal static class ShellCommand
{
    private static readonly SearchValues<char> Plain =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_@%+=:,./-");

    public static string Of(params IEnumerable<string> words) => string.Join(' ', words.Select(Quote));

    /// <summary>In quotes only where it needs them.</summary>
    public static string Quote(string word)
    {
        if (word.Length > 0 && !word.AsSpan().ContainsAnyExcept(Plain))
        {
            return word;
        }
        // A terminal obeys control characters before the shell sees any quotes. No object has one in its name.
        var printable = string.Concat(word.Select(c => char.IsControl(c) ? '?' : c));
        return $"'{printable.Replace("'", "'\\''", StringComparison.Ordinal)}'";
    }
}
