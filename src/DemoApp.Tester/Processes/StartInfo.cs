using System.Diagnostics;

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
            program = FindOnWindows(program, path, Environment.GetEnvironmentVariable("PATHEXT"));
        }
        return new(program, command.Skip(1));
    }

    /// <summary>
    /// An argument list would escape quotes with backslashes, which cmd does not understand. With /s, cmd removes only the outer quotes.
    /// </summary>
    public static ProcessStartInfo ForShell(string command) =>
        OperatingSystem.IsWindows() ? new("cmd", $"/d /s /c \"{command}\"") : new("/bin/sh", ["-c", command]);

    /// <summary>Finds scripts such as <c>npm.cmd</c> too. <see cref="Process"/> tries only <c>.exe</c>.</summary>
    /// <param name="command">A name, or a path.</param>
    /// <param name="path">The value of PATH.</param>
    /// <param name="extensions">The value of PATHEXT.</param>
    public static string FindOnWindows(string command, string? path, string? extensions) => (
        from directory in Path.IsPathRooted(command) ? [""] : (path ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries)
        from extension in (extensions ?? ".com;.exe;.bat;.cmd").Split(';', StringSplitOptions.RemoveEmptyEntries)
        select Path.GetFullPath(Path.Combine(directory.Trim('"'), command + extension))).FirstOrDefault(File.Exists) ?? command;
}
