namespace DemoApp.Platform.Settings;

/// <param name="Name">Its path in the configuration, such as <c>Testdb:Deadline</c>. An index is written as 0.</param>
/// <param name="IsFlag">Whether it is true or false, so that the command line may leave its value out.</param>
/// <param name="IsList">Whether its items may be set one by one, as <c>Name:0</c> or in a JSON array.</param>
internal sealed record Setting(string Name, bool IsFlag = false, bool IsList = false)
{
    /// <summary>Returns a setting for each property that the configuration binder sets: those with a public setter.</summary>
    public static IEnumerable<Setting> Of<TOptions>(string section) =>
        from property in typeof(TOptions).GetProperties()
        where property.SetMethod is { IsPublic: true }
        select new Setting($"{section}:{property.Name}", property.PropertyType == typeof(bool));

    public static bool IsIndex(string key) => key.Length > 0 && key.All(char.IsAsciiDigit);

    /// <summary>Matches any index of a list or a cluster.</summary>
    public bool Matches(string path)
    {
        var pattern = string.Join(':', path.Split(':').Select(key => IsIndex(key) ? "0" : key));
        return pattern.Equals(Name, StringComparison.OrdinalIgnoreCase)
            || (IsList && pattern.Equals($"{Name}:0", StringComparison.OrdinalIgnoreCase));
    }
}
