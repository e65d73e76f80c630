using System.Text.RegularExpressions;
using DemoApp.Common;

namespace DemoApp.Tester.Addresses;

/// <summary>The rules for a command that would keep one of the test's address variables from its application.</summary>
/// <param name="settings">What wins over those variables.</param>
internal sealed partial class Overrides(Launch launch, IReadOnlyList<Setting> settings, TestAddress address)
{
    /// <param name="template">What the test gives that variable.</param>
    /// <exception cref="AppTestException">The application would be led away from the test's Redis.</exception>
    public void Check(string variable, string template)
    {
        var winners = settings.Where(setting => setting.Sets(variable));
        if (winners.FirstOrDefault(setting => !IsUnknown(setting, template) && !LeadsToTest(setting.Value, template)) is { } refused)
        {
            var problem = $"{DescribeSource(refused)} sets {refused.Name}, which would replace the address of the test's Redis.";
            var keep = UsualVariables.Has(variable) ? "" : $" To leave it as it is, add --env {variable}.";
            throw new AppTestException($"{problem}\n{GetRemedy(refused, variable)}{keep}");
        }
    }

    /// <exception cref="AppTestException">The variable would not reach the application, which would then read the user's value.</exception>
    public void CheckName(string variable, string template)
    {
        if (launch.UsesSh && !ShellName().IsMatch(variable) && DescribeWinner(variable) is null)
        {
            var source = template switch
            {
                TestAddress.HostPlaceholder => "REDIS_HOST",
                TestAddress.PortPlaceholder => "REDIS_PORT",
                TestAddress.UrlPlaceholder => "REDIS_URL",
                _ => "ConnectionStrings__redis",
            };
            throw new AppTestException(
                $"A worker, a check or sh -c cannot get the test's address in {variable}, because sh drops a variable with such a name.\n"
                + $"Inside that command, put env {variable}=${source} before the program. To leave it as it is, add --env {variable}.");
        }
    }

    /// <returns>Null unless a setting wins over the variable.</returns>
    public string? DescribeWinner(string variable) => settings.LastOrDefault(setting => setting.Sets(variable)) is { } winner
        ? $"{DescribeSource(winner)} sets its own value, which wins."
        : null;

    /// <summary>What another program makes of half an address is unknown. A container may reach the test by a port of its own.</summary>
    private static bool IsUnknown(Setting setting, string template) => setting.IsComputed
        || (setting.Source == SettingSource.Command && template is TestAddress.HostPlaceholder or TestAddress.PortPlaceholder);

    private static string GetRemedy(Setting setting, string variable) => setting.Source switch
    {
        SettingSource.LaunchProfile =>
            "Move that setting to appsettings.Development.json, where the test replaces the address and keeps the options. "
            + "Or give dotnet run a --launch-profile without it.",
        SettingSource.EnvOption =>
            "Write {url}, {address}, {host} or {port} for the test's Redis. To test on your own server, use --redis.",
        _ when !UsualVariables.Has(variable) =>
            "Let a shell fill in the test's address, as in sh -c 'PROGRAM --cache $REDIS_URL', or set a variable with --env 'NAME={url}'.",
        _ => $"Leave that out, because the test sets {variable} itself. For options, use --env, as in "
            + "--env 'ConnectionStrings__redis={address},asyncTimeout=400' or --env 'REDIS_URL={url}?socket_timeout=1'.",
    };

    /// <summary>Begins a sentence.</summary>
    private string DescribeSource(Setting setting) => setting.Source switch
    {
        SettingSource.LaunchProfile when launch.Profile is { } profile =>
            $"The profile '{profile.Name}' in {SettingsFile.GetName(profile.File)}",
        SettingSource.EnvOption => "--env",
        _ => "The command",
    };

    /// <summary>Of a list, the first address counts.</summary>
    private bool LeadsToTest(string value, string template)
    {
        var test = address.Listener;
        if (template == TestAddress.PortPlaceholder)
        {
            return int.TryParse(value, out var port) && test.Ports.Contains(port);
        }
        if (RedisUrl.Parse(value.Split(',', '?')[0], out _) is not { } url)
        {
            return false;
        }
        return template == TestAddress.HostPlaceholder ? test.HasHost(url.Host) : test.IsAt(url.Host, url.Port);
    }

    [GeneratedRegex(@"\A[A-Za-z_][A-Za-z0-9_]*\z")]
    private static partial Regex ShellName();
}
