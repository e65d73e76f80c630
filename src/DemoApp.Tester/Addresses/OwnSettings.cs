using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;

namespace DemoApp.Tester.Addresses;

/// <summary>The configuration that the application would have without the test, as far as the test can see it.</summary>
internal sealed partial class OwnSettings
{
    private readonly Dictionary<string, (string Value, string Source)> byKey = new(StringComparer.OrdinalIgnoreCase);

    /// <param name="settings">What the command sets on top of the inherited variables.</param>
    /// <exception cref="AppTestException">One of the application's files cannot be read.</exception>
    public OwnSettings(Launch launch, IEnumerable<Setting> settings, IDictionary<string, string?> inherited)
    {
        var variables = inherited.OrderBy(variable => variable.Key, StringComparer.Ordinal).ToList();
        variables.FindAll(variable => ConfigurationKey.HasHostPrefix(variable.Key)).ForEach(AddVariable);
        foreach (var file in GetFiles(launch, FindEnvironment(settings, inherited)).Where(File.Exists))
        {
            foreach (var (key, value) in SettingsFile.Read(file, ParseJson).AsEnumerable())
            {
                Add(key, value, SettingsFile.GetName(file));
            }
        }
        variables.FindAll(variable => !ConfigurationKey.HasHostPrefix(variable.Key)).ForEach(AddVariable);
    }

    /// <summary>Returns the value that a variable of this name would replace, and where it is set.</summary>
    public (string Value, string Source)? Find(string variable) =>
        byKey.TryGetValue(ConfigurationKey.FromVariable(variable), out var found) ? found : null;

    /// <summary>Returns each setting that looks like an address of Redis, as the variable and the placeholder that replace it.</summary>
    public IEnumerable<(string Name, string Placeholder)> FindAddresses()
    {
        foreach (var (key, (value, _)) in byKey.OrderBy(setting => setting.Key, StringComparer.Ordinal))
        {
            if (Url().IsMatch(value))
            {
                yield return (ConfigurationKey.ToVariable(key), TestAddress.UrlPlaceholder);
            }
            else if (AddressKey().IsMatch(key) && ConnectionString().IsMatch(value))
            {
                yield return (ConfigurationKey.ToVariable(key), TestAddress.AddressPlaceholder);
            }
        }
    }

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

    private void AddVariable(KeyValuePair<string, string?> variable) =>
        Add(ConfigurationKey.FromVariable(variable.Key), variable.Value, $"your {variable.Key}");

    private void Add(string key, string? value, string source)
    {
        if (value is not null)
        {
            byKey[key] = (value, source);
        }
    }

    [GeneratedRegex("^(redis|valkey)s?://", RegexOptions.IgnoreCase)]
    private static partial Regex Url();

    [GeneratedRegex("^ConnectionStrings:|(redis|valkey|cache)(?!.*host$)", RegexOptions.IgnoreCase)]
    private static partial Regex AddressKey();

    /// <summary>A SQL database's connection string begins with an option, and this one with a host.</summary>
    [GeneratedRegex(@"^(localhost$|[\w.-]+(:\d+$|(:\d+)?,\s*\w+=))")]
    private static partial Regex ConnectionString();
}
