using System.Text.RegularExpressions;

namespace DemoApp.Tester.Addresses;

/// <summary>Where a command gets a setting from, besides the variables that it inherits.</summary>
internal enum SettingSource
{
    /// <summary>An <c>--env</c> without a placeholder.</summary>
    EnvOption,

    /// <summary>A word of the command, such as an argument, or <c>NAME=VALUE</c> for a shell or <c>env</c>.</summary>
    Command,

    /// <summary>A word after <c>dotnet run</c>.</summary>
    DotnetRun,

    LaunchProfile,
}

/// <summary>A value that would win over a variable of the test with the same key.</summary>
/// <param name="Name">A variable's, or an argument's with its prefix.</param>
internal sealed partial record Setting(string Name, string Value, SettingSource Source)
{
    public bool IsSwitch => Name is ['-', '-', ..] or ['/', ..];

    /// <summary>Whether a shell makes the value from other variables, so that the test cannot know it.</summary>
    public bool IsComputed { get; init; }

    public string Key => ConfigurationKey.FromVariable(Name.TrimStart('-', '/'));

    public bool Sets(string variable) => ConfigurationKey.AreSame(Name.TrimStart('-', '/'), variable);

    /// <summary>Fills in <c>%NAME%</c> and <c>$(NAME)</c>, as <c>dotnet run</c> does in a launch profile on every system.</summary>
    public Setting Expand(Func<string, string?> findVariable) => Source == SettingSource.LaunchProfile
        ? this with { Value = Reference().Replace(Value, reference => findVariable(reference.Groups["name"].Value) ?? reference.Value) }
        : this;

    [GeneratedRegex(@"%(?<name>\w+)%|\$\((?<name>\w+)\)")]
    private static partial Regex Reference();
}
