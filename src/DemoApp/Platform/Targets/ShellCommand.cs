using System.Text.RegularExpressions;

namespace DemoApp.Platform.Targets;

/// <summary>
/// Builds command lines for users to copy. Bash, zsh and PowerShell all read single quotes literally. They differ only in how to write
/// an apostrophe, so that follows the system which DemoApp runs on.
/// </summary>
internal static partial class ShellCommand
{
    public static string Of(params IEnumerable<string> words) =>
        string.Join(' ', words.Select(word => Quote(word, OperatingSystem.IsWindows())));

    /// <summary>Joins commands to one line. Windows PowerShell 5.1 has no <c>&amp;&amp;</c>.</summary>
    public static string Sequence(params IEnumerable<string> commands) => string.Join("; ", commands);

    /// <summary>Returns the line that points kubectl at a kubeconfig; on Windows, for PowerShell.</summary>
    public static string SetKubeconfig(string path, bool isWindows) => isWindows
        ? $"$Env:KUBECONFIG={Enclose(path, isWindows)}   # PowerShell"
        : $"export KUBECONFIG={Quote(path, isWindows)}";

    /// <summary>Quotes the word only if it contains special characters.</summary>
    public static string Quote(string word, bool isWindows) => PlainWord().IsMatch(word) ? word : Enclose(word, isWindows);

    private static string Enclose(string word, bool isWindows)
    {
        // Replaces control characters, because a terminal interprets them even inside quotes. Valid object names have none.
        var printable = string.Concat(word.Select(c => char.IsControl(c) ? '?' : c));
        var escaped = isWindows ? PowerShellQuote().Replace(printable, "$0$0") : printable.Replace("'", @"'\''", StringComparison.Ordinal);
        return $"'{escaped}'";
    }

    /// <summary>At the start of a word, PowerShell expands @, and zsh expands =.</summary>
    [GeneratedRegex(@"\A(?![@=])[A-Za-z0-9_@%+=:,./-]+\z")]
    private static partial Regex PlainWord();

    /// <summary>In PowerShell, a typographic apostrophe ends a string too.</summary>
    [GeneratedRegex(@"['\u2018-\u201B]")]
    private static partial Regex PowerShellQuote();
}
