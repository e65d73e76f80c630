namespace DemoApp.Tester.Addresses;

/// <summary>A call of <c>dotnet run</c>, <c>dotnet watch</c> or <c>dotnet FILE.cs</c>, all of which apply a launch profile.</summary>
/// <param name="Options">The words between <c>dotnet</c> and <c>--</c>.</param>
/// <param name="Arguments">The words after <c>--</c>.</param>
internal sealed record DotnetRun(string[] Options, string[] Arguments, string WorkingFolder)
{
    /// <summary>The folder of the project or the file, which becomes the application's content root.</summary>
    public string Folder => Directory.Exists(Target) ? Target : Path.GetDirectoryName(Target)!;

    /// <summary>The project file or the code file; null if there is none.</summary>
    public string? Project => File.Exists(Target) ? Target : FindProject(Target);

    /// <summary>The name of the project or the file; null if the folder has no project.</summary>
    public string? Name => Path.GetFileNameWithoutExtension(Directory.Exists(Target) ? Project : Target);

    private string Target => Path.GetFullPath(ProjectOption ?? Array.Find(Options, IsCodeFile) ?? ".", WorkingFolder);

    /// <summary>With = in its value, -p sets a property. Without, it names the project.</summary>
    private string? ProjectOption => GetValues("--project", "--file")
        .Concat(GetValues("-p").Where(value => !value.Contains('=', StringComparison.Ordinal))).FirstOrDefault();

    public static string? FindProject(string folder) =>
        Directory.Exists(folder) ? Directory.EnumerateFiles(folder, "*.*proj").Order(StringComparer.Ordinal).FirstOrDefault() : null;

    public static bool IsCodeFile(string word) => word.EndsWith(".cs", StringComparison.OrdinalIgnoreCase);

    /// <returns>Null if the words are another command.</returns>
    public static DotnetRun? Parse(string[] words, string workingFolder)
    {
        string[] rest = [.. words.SkipWhile(word => Path.GetFileNameWithoutExtension(word) != "dotnet").Skip(1)];
        if (rest is not [var verb, ..] || !(verb is "run" or "watch" || IsCodeFile(verb)))
        {
            return null;
        }
        string[] options = [.. rest.TakeWhile(word => word != "--")];
        return new(options, [.. rest.Skip(options.Length + 1)], workingFolder);
    }

    /// <exception cref="AppTestException">The file of the profiles cannot be read.</exception>
    public LaunchProfile? FindProfile()
    {
        string[] files = [Path.Combine(Folder, "Properties", "launchSettings.json"), Path.Combine(Folder, $"{Name}.run.json")];
        if (Options.Contains("--no-launch-profile") || Array.Find(files, File.Exists) is not { } file)
        {
            return null;
        }
        return LaunchProfile.Read(file, GetValues("--launch-profile", "-lp").FirstOrDefault());
    }

    /// <summary>The SDK takes an option's value from the next word, or from behind = or a colon.</summary>
    private IEnumerable<string> GetValues(params string[] names)
    {
        foreach (var (index, word) in Options.Index())
        {
            var parts = word.Split(['=', ':'], 2);
            if (names.Contains(parts[0]))
            {
                yield return parts is [_, var value] ? value : Options.ElementAtOrDefault(index + 1) ?? "";
            }
        }
    }
}
