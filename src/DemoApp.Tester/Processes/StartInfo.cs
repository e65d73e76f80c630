using System.Diagnostics;
using System.Text.RegularExpressions;
using DemoApp.Common;

namespace DemoApp.Tester.Processes;

/// <summary>Describes how a program or a shell command is started on this system.</summary>
internal static partial class StartInfo
{
    /// <summary>Starts the command after <c>--</c>. On Windows, what is no plain program runs in cmd.</summary>
    public static ProcessStartInfo ForApplication(IReadOnlyList<string> command)
    {
        var start = ForProgram(command);
        var isCommandLine = command is [var only] && only.Contains(' ', StringComparison.Ordinal) && !File.Exists(start.FileName);
        return OperatingSystem.IsWindows() && (isCommandLine || NeedsCmd(start.FileName, command)) ? ForShell(ToCmdLine(command)) : start;
    }

    /// <summary>Only cmd opens a file such as app.py, and only it knows cd, operators and variables.</summary>
    /// <param name="program">The command's first word, with the extension that PATHEXT has found for it.</param>
    private static bool NeedsCmd(string program, IReadOnlyList<string> command) =>
        !Executable().IsMatch(program) || command.Skip(1).Any(CmdSyntax().IsMatch);

    /// <summary>A single word is a whole command line, unless it names a file.</summary>
    private static string ToCmdLine(IReadOnlyList<string> command) => command is [var line] && !File.Exists(line)
        ? line : string.Join(' ', command.Select(word => word.Length == 0 || word.Any(char.IsWhiteSpace) ? $"\"{word}\"" : word));

    /// <summary>No shell reads the arguments, except that Windows itself runs a batch file in cmd.</summary>
    public static ProcessStartInfo ForProgram(IReadOnlyList<string> command)
    {
        var program = command[0];
        if (OperatingSystem.IsWindows())
        {
            // As in cmd, the current folder comes first.
            var path = $"{Environment.CurrentDirectory};{Environment.GetEnvironmentVariable("PATH")}";
            program = ProgramPath.FindOnWindows(program, path, Environment.GetEnvironmentVariable("PATHEXT"));
        }
        return new(program, command.Skip(1));
    }

    /// <summary>
    /// An argument list would escape quotes with backslashes, which cmd does not understand. With /s, cmd removes only the outer quotes.
    /// </summary>
    public static ProcessStartInfo ForShell(string command) =>
        OperatingSystem.IsWindows() ? new("cmd", $"/d /s /c \"{command}\"") : new("/bin/sh", ["-c", command]);

    [GeneratedRegex(@"\.(exe|com|bat|cmd)$", RegexOptions.IgnoreCase)]
    private static partial Regex Executable();

    [GeneratedRegex(@"^(&&?|\|\|?|<|\d?>\S*)$|%[A-Za-z_]\w{2,}%")]
    private static partial Regex CmdSyntax();
}
