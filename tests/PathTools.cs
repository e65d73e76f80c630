using Xunit;

namespace DemoApp.Testing;

/// <summary>Finds the programs on the PATH that the full tier needs.</summary>
internal static class PathTools
{
    /// <summary>Returns the program's full path. If it is missing, the test skips; with CI=true it fails.</summary>
    public static string Find(string program)
    {
        var file = OperatingSystem.IsWindows() ? $"{program}.exe" : program;
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        var path = folders.Select(folder => Path.Combine(folder, file)).FirstOrDefault(File.Exists);
        if (path is null)
        {
            Assert.False(Environment.GetEnvironmentVariable("CI") == "true", $"{program} is not installed; with CI=true no test may skip.");
            Assert.Skip($"{program} is not installed");
        }

        return path;
    }
}
