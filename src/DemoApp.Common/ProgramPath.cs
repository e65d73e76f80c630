namespace DemoApp.Common;

internal static class ProgramPath
{
    /// <summary>Finds scripts such as <c>npm.cmd</c> too. <see cref="Process"/> tries only <c>.exe</c>.</summary>
    /// <param name="command">A name, or a path.</param>
    /// <param name="path">The value of PATH.</param>
    /// <param name="extensions">The value of PATHEXT.</param>
    public static string FindOnWindows(string command, string? path, string? extensions) => (
        from directory in Path.IsPathRooted(command) ? [""] : (path ?? "").Split(';', StringSplitOptions.RemoveEmptyEntries)
        from extension in (extensions ?? ".com;.exe;.bat;.cmd").Split(';', StringSplitOptions.RemoveEmptyEntries)
        select Path.GetFullPath(Path.Combine(directory.Trim('"'), command + extension))).FirstOrDefault(File.Exists) ?? command;
}
