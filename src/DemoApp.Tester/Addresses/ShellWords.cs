using System.Diagnostics;
using System.Text.RegularExpressions;

namespace DemoApp.Tester.Addresses;

/// <summary>Splits a command into words. It knows a shell's quotes and separators, and expands nothing.</summary>
internal static partial class ShellWords
{
    /// <summary>Returns the command line that a shell is to run, or null if the program is no shell.</summary>
    public static string? FindScript(ProcessStartInfo start)
    {
        if (start is { FileName: "cmd", Arguments: [.., '"'] line })
        {
            return line[(line.IndexOf('"', StringComparison.Ordinal) + 1)..^1];
        }
        var isShell = Path.GetFileNameWithoutExtension(start.FileName) is "sh" or "bash" or "dash" or "zsh";
        return isShell ? start.ArgumentList.SkipWhile(word => word is not ['-', .., 'c']).ElementAtOrDefault(1) : null;
    }

    /// <summary>Returns the words of each simple command in the script.</summary>
    public static List<string[]> SplitCommands(string script) => [.. SimpleCommand().Matches(script).Select(found => Split(found.Value))];

    public static string[] Split(string command) => [.. Word().Matches(command).Select(word => Quoted().Replace(word.Value, "${text}"))];

    [GeneratedRegex("""('[^']*'|"[^"]*"|[^'";&|\n])+""")]
    private static partial Regex SimpleCommand();

    [GeneratedRegex("""('[^']*'|"[^"]*"|[^'"\s])+""")]
    private static partial Regex Word();

    [GeneratedRegex("""(?<quote>['"])(?<text>.*?)\k<quote>""", RegexOptions.Singleline)]
    private static partial Regex Quoted();
}
