using System.Diagnostics;
using System.Text.RegularExpressions;

namespace DemoApp.Tester.Addresses;

/// <summary>What a command line shows about the application that it starts. It does not look into script files.</summary>
internal sealed partial class Launch
{
    private readonly List<Setting> settings = [];
    private readonly List<string> namedFiles = [];
    private readonly bool isScript;
    private string workingFolder;
    private DotnetRun? run;

    /// <exception cref="AppTestException">The file of the launch profiles cannot be read.</exception>
    public Launch(ProcessStartInfo start)
    {
        var script = ShellWords.FindScript(start);
        isScript = script is not null;
        UsesSh = isScript && Path.GetFileName(start.FileName) is "sh" or "dash";
        workingFolder = Path.GetFullPath(start.WorkingDirectory, Environment.CurrentDirectory);
        List<string[]> commands = script is null ? [[start.FileName, .. start.ArgumentList]] : ShellWords.SplitCommands(script);
        commands.ForEach(Add);
    }

    /// <summary>Where the application has its appsettings files. Of several <c>dotnet run</c>, the last one counts.</summary>
    public string Folder => run?.Folder ?? workingFolder;

    /// <summary>The application's name; null without <c>dotnet run</c>.</summary>
    public string? Name => run?.Name;

    /// <summary>The project file or the code file. Without <c>dotnet run</c>, a project in the working folder counts.</summary>
    public string? Project => run is null ? DotnetRun.FindProject(workingFolder) : run.Project;

    /// <summary>The <c>.env</c> files that the application may load, whether or not they exist. A later one wins.</summary>
    public IEnumerable<string> DotEnvFiles => new[] { workingFolder, Folder }.Distinct()
        .SelectMany(folder => DotEnvFile.UsualNames.Select(name => Path.Combine(folder, name))).Concat(namedFiles);

    /// <summary>Whether the command runs in sh, which on Debian passes on only the variables that have a shell's names.</summary>
    public bool UsesSh { get; }

    public LaunchProfile? Profile { get; private set; }

    /// <summary>A later one wins over an earlier one.</summary>
    public IReadOnlyList<Setting> Settings => settings;

    private void Add(string[] words)
    {
        if (words is ["cd", .., var folder])
        {
            workingFolder = Path.GetFullPath(folder, workingFolder);
        }
        if (DotnetRun.Parse(words, workingFolder) is not { } found)
        {
            AddWords(words, SettingSource.Command);
            return;
        }
        (run, Profile) = (found, found.FindProfile());
        AddWords([.. words.TakeWhile(word => word != found.Options[0])], SettingSource.Command);
        if (Profile is not null)
        {
            settings.AddRange(Profile.Variables.Select(variable => new Setting(variable.Key, variable.Value, SettingSource.LaunchProfile)));
            AddWords(found.Arguments is [] ? Profile.Arguments : [], SettingSource.LaunchProfile);
        }
        // Before --, --environment is the long form of -e, and does not name the application's environment.
        AddWords([.. found.Options.Select(word => EnvironmentOption().Replace(word, "")), .. found.Arguments], SettingSource.DotnetRun);
    }

    /// <summary>Reads <c>NAME=VALUE</c>, <c>--NAME=VALUE</c> and <c>--NAME VALUE</c>.</summary>
    private void AddWords(string[] words, SettingSource source)
    {
        foreach (var (index, word) in words.Index())
        {
            var parts = word.Split('=', 2);
            var setting = new Setting(parts[0], parts.ElementAtOrDefault(1) ?? words.ElementAtOrDefault(index + 1) ?? "", source);
            if (setting.Name is "--env-file" or "--env-file-if-exists")
            {
                namedFiles.Add(Path.GetFullPath(setting.Value, workingFolder));
            }
            // A word without a value is rather a pattern, as in grep REDIS_URL=. One with a space in its name is code, as after node -e.
            else if (setting.Value != "" && (parts.Length == 2 || setting.IsSwitch) && !setting.Name.Any(char.IsWhiteSpace))
            {
                var isComputed = isScript && source != SettingSource.LaunchProfile && Expansion().IsMatch(setting.Value);
                settings.Add(setting with { IsComputed = isComputed });
            }
        }
    }

    [GeneratedRegex("^(-e|--environment)([=:]|$)")]
    private static partial Regex EnvironmentOption();

    [GeneratedRegex(@"[$`]|%[A-Za-z_]\w{2,}%")]
    private static partial Regex Expansion();
}
