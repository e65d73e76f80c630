using System.Net;
using DemoApp.Common;

namespace DemoApp.Tester.Addresses;

/// <summary>The rules for a setting that wins over one of the test's address variables.</summary>
internal static class Overrides
{
    private const string Host = "REDIS_HOST", Port = "REDIS_PORT";

    /// <exception cref="AppTestException">The setting would lead the application away from the test's Redis.</exception>
    public static void Check(Setting setting, string variable, AppTestOptions options, LaunchProfile? profile)
    {
        // What another program makes of half an address is unknown. For example, a container may reach the test by a port of its own.
        var isUnknown = setting.IsComputed || (setting.Source == SettingSource.Command && variable is Host or Port);
        if (isUnknown || LeadsToTest(setting.Value, variable, options))
        {
            return;
        }
        var problem = $"{DescribeSource(setting, profile)} sets {setting.Name}, which would replace the address of the test's Redis.";
        throw new AppTestException($"{problem}\n{GetRemedy(setting, variable)}");
    }

    /// <summary>Begins a sentence.</summary>
    public static string DescribeSource(Setting setting, LaunchProfile? profile) => setting.Source switch
    {
        SettingSource.LaunchProfile when profile is not null => $"The profile '{profile.Name}' in {SettingsFile.GetName(profile.File)}",
        SettingSource.EnvOption => "--env",
        _ => "The command",
    };

    private static string GetRemedy(Setting setting, string variable) => setting.Source switch
    {
        SettingSource.LaunchProfile =>
            "Move that setting to appsettings.Development.json, where the test replaces the address and keeps the options. "
            + "Or give dotnet run a --launch-profile without it.",
        SettingSource.EnvOption =>
            "Write {url}, {address}, {host} or {port} for the test's Redis. To test on your own server, use --redis.",
        _ => $"Leave that out, because the test sets {variable} itself. For options, use --env, as in "
            + "--env 'ConnectionStrings__redis={address},asyncTimeout=400' or --env 'REDIS_URL={url}?socket_timeout=1'.",
    };

    /// <summary>A fixed address is the test's if <c>--port</c> has put the test there. Of a list, the first one counts.</summary>
    private static bool LeadsToTest(string value, string variable, AppTestOptions options)
    {
        if (variable is Port)
        {
            return value == $"{options.Port}";
        }
        if (RedisUrl.Parse(value.Split(',', '?')[0], out _) is not { } url)
        {
            return false;
        }
        return IsThisMachine(url.Host, options) && (variable is Host || url.Port == options.Port);
    }

    /// <summary>A container has another name for this machine.</summary>
    private static bool IsThisMachine(string host, AppTestOptions options)
    {
        if (host is "localhost" or "host.docker.internal" or "host.containers.internal" || options.Listen.Equals(IPAddress.Any))
        {
            return true;
        }
        return IPAddress.TryParse(host, out var address) && address.Equals(options.Listen);
    }
}
