namespace DemoApp.Tester.Addresses;

/// <summary>What the user has said with <c>--env</c>. Of several options for one key, the last one decides.</summary>
internal sealed class EnvOptions(IReadOnlyList<KeyValuePair<string, string?>> variables)
{
    /// <summary>Those with a value, which may have placeholders.</summary>
    public IEnumerable<KeyValuePair<string, string>> Templates => variables
        .Where(variable => variable.Value is not null && !Keeps(variable.Key))
        .Select(variable => KeyValuePair.Create(variable.Key, variable.Value!));

    /// <summary>Those with a value that has no placeholder.</summary>
    public IEnumerable<Setting> Settings => Templates.Where(template => !TestAddress.HasPlaceholder(template.Value))
        .Select(template => new Setting(template.Key, template.Value, SettingSource.EnvOption));

    public IEnumerable<string> KeptNames => variables.Select(variable => variable.Key).Where(Keeps).Distinct();

    public bool Names(string name) => Find(name).Key is not null;

    public bool Keeps(string name) => Find(name) is { Key: not null, Value: null };

    /// <summary>Whether the setting does not get the test's address, because it is kept or gets a fixed value.</summary>
    public bool Exempts(string name) => Names(name) && !TestAddress.HasPlaceholder(Find(name).Value ?? "");

    private KeyValuePair<string, string?> Find(string name) =>
        variables.LastOrDefault(variable => ConfigurationKey.AreSame(variable.Key, name));
}
