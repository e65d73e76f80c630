using System.Buffers;

namespace DemoApp.Platform.Targets;

/// <summary>Builds command lines for users to copy. Each argument is quoted so that a POSIX shell reads it as one literal word.</summary>
internal static class ShellCommand
{
    private static readonly SearchValues<char> Plain =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_@%+=:,./-");

    public static string Of(params IEnumerable<string> words) => string.Join(' ', words.Select(Quote));

    /// <summary>Returns the line that points kubectl at a kubeconfig; on Windows, for PowerShell.</summary>
    public static string SetKubeconfig(string path, bool isWindows) => isWindows
        ? $"$Env:KUBECONFIG='{path.Replace("'", "''", StringComparison.Ordinal)}'   # PowerShell"
        : $"export KUBECONFIG={Quote(path)}";

    /// <summary>Quotes the word only if it contains special characters.</summary>
    public static string Quote(string word)
    {
        if (word.Length > 0 && !word.AsSpan().ContainsAnyExcept(Plain))
        {
            return word;
        }
        // Replaces control characters, because a terminal interprets them even inside quotes. Valid object names have none.
        var printable = string.Concat(word.Select(c => char.IsControl(c) ? '?' : c));
        return $"'{printable.Replace("'", "'\\''", StringComparison.Ordinal)}'";
    }
}
