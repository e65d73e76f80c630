using System.Diagnostics;
using DemoApp.Common;

namespace DemoApp.Tester.Processes;

/// <summary>Describes how a program or a shell command is started on this system.</summary>
internal static class StartInfo
{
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
}
