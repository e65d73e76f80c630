using System.Text;
using Microsoft.Extensions.Configuration;

namespace DemoApp.Tester.Addresses;

/// <summary>
/// The configuration that the application would have without the test, as far as the test can see it. Its sources have the order of
/// ASP.NET Core's default builder. That reads no <c>.env</c> file, so those only fill in what the other sources leave empty.
/// </summary>
internal sealed class OwnSettings
{
    private readonly List<DotEnvFile> dotEnvFiles;

    /// <param name="settings">What the command sets on top of the inherited variables.</param>
    /// <exception cref="AppTestException">One of the application's files cannot be read.</exception>
    public OwnSettings(Launch launch, IEnumerable<Setting> settings, IDictionary<string, string?> inherited)
    {
        var variables = inherited.OrderBy(variable => variable.Key, StringComparer.Ordinal).ToList();
        var environment = FindEnvironment(settings, inherited);
        variables.FindAll(variable => ConfigurationKey.HasHostPrefix(variable.Key)).ForEach(AddVariable);
        foreach (var file in GetFiles(launch, environment))
        {
            AddFile(file, SettingsFile.GetName(file));
        }
        if (environment.Equals("Development", StringComparison.OrdinalIgnoreCase) && launch.Project is { } project)
        {
            AddFile(UserSecrets.FindFile(project), "your user secrets");
        }
        variables.FindAll(variable => !ConfigurationKey.HasHostPrefix(variable.Key)).ForEach(AddVariable);
        dotEnvFiles = [.. launch.DotEnvFiles.Where(File.Exists).Select(DotEnvFile.Read)];
        dotEnvFiles.AsEnumerable().Reverse().ToList().ForEach(FillIn);
    }

    public SettingValues Values { get; } = new([]);

    /// <summary>What the application has if one <c>.env</c> file wins over everything. The test cannot know which ones it loads.</summary>
    public IEnumerable<SettingValues> Alternatives => dotEnvFiles.Select(Overlay);

    /// <summary>The names in the <c>.env</c> files, as they are spelled there.</summary>
    public IEnumerable<string> DotEnvNames => dotEnvFiles.SelectMany(file => file.Variables.Keys);

    /// <summary>Returns the value that a variable of this name would replace.</summary>
    public SettingValue? Find(string variable) => Values.GetValueOrDefault(ConfigurationKey.FromVariable(variable));

    /// <summary>Whether the application may still find a value in a file when this variable is removed.</summary>
    public bool IsInFile(string variable) =>
        Find(variable) is { IsInJson: true } || DotEnvNames.Any(name => ConfigurationKey.AreSame(name, variable));

    private static string FindEnvironment(IEnumerable<Setting> settings, IDictionary<string, string?> inherited)
    {
        return settings.LastOrDefault(setting => setting.IsSwitch && setting.Sets("environment"))?.Value
            ?? GetVariable("DOTNET_ENVIRONMENT") ?? GetVariable("ASPNETCORE_ENVIRONMENT") ?? "Production";

        string? GetVariable(string name) => settings.LastOrDefault(setting => setting.Name == name)?.Value
            ?? inherited.FirstOrDefault(variable => variable.Key == name).Value;
    }

    private static IEnumerable<string> GetFiles(Launch launch, string environment)
    {
        string[] stems = launch.Name is { } name ? ["appsettings", $"{name}.settings"] : ["appsettings"];
        return stems.SelectMany(stem => new[] { $"{stem}.json", $"{stem}.{environment}.json" })
            .Select(file => Path.Combine(launch.Folder, file));
    }

    private static IConfiguration ParseJson(string text) =>
        new ConfigurationBuilder().AddJsonStream(new MemoryStream(Encoding.UTF8.GetBytes(text))).Build();

    private void AddFile(string? file, string source)
    {
        if (!File.Exists(file))
        {
            return;
        }
        foreach (var (key, value) in SettingsFile.Read(file, ParseJson).AsEnumerable())
        {
            Add(key, value, source, isJson: true);
        }
    }

    private void AddVariable(KeyValuePair<string, string?> variable) =>
        Add(ConfigurationKey.FromVariable(variable.Key), variable.Value, $"your {variable.Key}", isJson: false);

    private void Add(string key, string? value, string source, bool isJson)
    {
        if (value is not null)
        {
            Values.Set(key, value, source, isJson);
        }
    }

    private void FillIn(DotEnvFile file)
    {
        foreach (var (name, value) in file.Variables.Where(variable => Find(variable.Key) is null or { Text: "" }))
        {
            Values.Set(ConfigurationKey.FromVariable(name), value, file.Name);
        }
    }

    private SettingValues Overlay(DotEnvFile file)
    {
        var values = new SettingValues(Values);
        foreach (var (name, value) in file.Variables)
        {
            values.Set(ConfigurationKey.FromVariable(name), value, file.Name);
        }
        return values;
    }
}
