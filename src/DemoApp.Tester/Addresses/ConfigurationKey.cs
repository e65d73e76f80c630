using System.Text.RegularExpressions;

namespace DemoApp.Tester.Addresses;

/// <summary>.NET reads one key from variables of many spellings, and it is chance which of them wins.</summary>
internal static partial class ConfigurationKey
{
    /// <summary>Returns the key that a variable sets, such as <c>ConnectionStrings:redis</c> for <c>CUSTOMCONNSTR_redis</c>.</summary>
    public static string FromVariable(string name) =>
        AzurePrefix().Replace(HostPrefix().Replace(name, ""), "ConnectionStrings:").Replace("__", ":", StringComparison.Ordinal);

    public static string ToVariable(string key) => key.Replace(":", "__", StringComparison.Ordinal);

    public static bool AreSame(string name, string other) =>
        FromVariable(name).Equals(FromVariable(other), StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether .NET reads the variable before the appsettings files. It reads all others after them.</summary>
    public static bool HasHostPrefix(string name) => HostPrefix().IsMatch(name);

    [GeneratedRegex("^(ASPNETCORE|DOTNET)_", RegexOptions.IgnoreCase)]
    private static partial Regex HostPrefix();

    [GeneratedRegex("^[A-Z]+CONNSTR_", RegexOptions.IgnoreCase)]
    private static partial Regex AzurePrefix();
}
