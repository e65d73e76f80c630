namespace DemoApp.Testing;

/// <summary>Finds the programs on the PATH that the tests beyond the quick tier need.</summary>
internal static class PathTools
{
    /// <summary>Returns the full path of the first name that is installed. Without any, the test skips; with CI=true it fails.</summary>
    public static string Find(params string[] names)
    {
        var suffix = OperatingSystem.IsWindows() ? ".exe" : "";
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        var path = names.SelectMany(name => folders.Select(folder => Path.Combine(folder, name + suffix))).FirstOrDefault(File.Exists);
        if (path is null)
        {
            MissingTool.Skip($"{string.Join(" or ", names)} is not installed");
        }

        return path;
    }

    /// <summary>Skips the test unless all are installed. A script that lacks a program would fail, or loop until its timeout.</summary>
    public static void Require(params string[] programs)
    {
        foreach (var program in programs)
        {
            Find(program);
        }
    }
}
