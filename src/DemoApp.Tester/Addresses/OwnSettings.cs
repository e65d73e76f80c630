using System.Text;
using Microsoft.Extensions.Configuration;

namespace DemoApp.Tester.Addresses;

/// <summary>
/// The configuration that the application would have without the test, as far as the test can see it. Its sources have the order of
/// ASP.NET Core's default builder.
/// </summary>
internal sealed class OwnSettings
{
    private readonly Dictionary<string, (string Value, string Source)> byKey = new(StringComparer.OrdinalIgnoreCase);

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
        Values = byKey.ToDictionary(setting => setting.Key, setting => setting.Value.Value, byKey.Comparer);
    }

    /// <summary>By configuration key, ignoring case.</summary>
    public IReadOnlyDictionary<string, string> Values { get; }

    /// <summary>Returns the value that a variable of this name would replace, and where it is set.</summary>
    public (string Value, string Source)? Find(string variable) =>
        byKey.TryGetValue(ConfigurationKey.FromVariable(variable), out var found) ? found : null;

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
            Add(key, value, source);
        }
    }

    private void AddVariable(KeyValuePair<string, string?> variable) =>
        Add(ConfigurationKey.FromVariable(variable.Key), variable.Value, $"your {variable.Key}");

    private void Add(string key, string? value, string source)
    {
        if (value is not null)
        {
            byKey[key] = (value, source);
        }
    }
}
