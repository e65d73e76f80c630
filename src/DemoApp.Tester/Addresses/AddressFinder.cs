using System.Net;
using System.Text.RegularExpressions;
using DemoApp.Common;

namespace DemoApp.Tester.Addresses;

/// <summary>The rules for which settings are surely an address of Redis, and which may be one.</summary>
/// <param name="settings">By configuration key, ignoring case.</param>
internal sealed partial class AddressFinder(IReadOnlyDictionary<string, string> settings)
{
    /// <summary>In a section about Redis, <c>orders:1</c> is rather the name of a key than a server.</summary>
    private const int MinLikelyPort = 1024;

    /// <returns>In the order of their keys.</returns>
    public List<FoundAddress> Find() =>
        [.. settings.Keys.Order(StringComparer.OrdinalIgnoreCase).Select(Classify).OfType<FoundAddress>().Select(AddSiblings)];

    private FoundAddress? Classify(string key)
    {
        var name = new SettingName(key);
        return AddressValue.Parse(settings[key]) switch
        {
            null => null,
            { Form: AddressForm.BareHost } value => ClassifyHost(name, value),
            { Form: AddressForm.Endpoints } when name.NamesText => null,
            var value when value.ShowsRedis || IsNamedAsRedis(name, value) => new(key, value, IsSure: true),
            { Form: AddressForm.Endpoints } value when name.IsConnectionString => new(key, value, IsSure: false),
            _ => null,
        };
    }

    private static bool IsNamedAsRedis(SettingName name, AddressValue value)
    {
        if (!name.NamesRedis || name.NamesText)
        {
            return false;
        }
        var hasLikelyPorts = value.Form == AddressForm.Endpoints && value.Servers.All(server => server.Port >= MinLikelyPort);
        return name.NamesAddress || name.IsConnectionString || hasLikelyPorts;
    }

    private FoundAddress? ClassifyHost(SettingName name, AddressValue value)
    {
        if (!name.NamesAddress || SwitchOrLogLevel().IsMatch(settings[name.Key]))
        {
            return null;
        }
        var portKey = settings.Keys.FirstOrDefault(key => key.Equals($"{name.Prefix}Port", StringComparison.OrdinalIgnoreCase));
        if (name.Prefix is null || portKey is null)
        {
            return name.NamesRedis ? new(name.Key, value, IsSure: true) : null;
        }
        var hasPort = ushort.TryParse(settings[portKey], out var port);
        if (!name.NamesRedis && !AddressValue.UsualPorts.Contains(port))
        {
            return null;
        }
        var servers = value.Servers.Select(server => new DnsEndPoint(server.Host, hasPort ? port : RedisUrl.DefaultPort));
        return new(name.Key, value with { Servers = [.. servers] }, IsSure: true) { PortKey = portKey };
    }

    /// <summary>Without a prefix, the variable USER would count as a credential.</summary>
    private FoundAddress AddSiblings(FoundAddress found)
    {
        var name = new SettingName(found.Key);
        if (!name.NamesRedis && !found.IsHostAndPort)
        {
            return found;
        }
        var prefixes = new[] { name.Prefix, name.ListPrefix }.OfType<string>().Where(prefix => prefix != "");
        var siblings = prefixes.SelectMany(prefix => settings.Select(setting => SiblingKey.Parse(prefix, setting.Key, setting.Value)))
            .OfType<SiblingKey>().OrderBy(sibling => sibling.Key, StringComparer.OrdinalIgnoreCase).ToList();
        var hasDatabase = int.TryParse(siblings.Find(sibling => sibling.Kind == SiblingKind.Database)?.Value, out var database);
        return found with { Siblings = siblings, Value = hasDatabase ? found.Value with { Database = database } : found.Value };
    }

    /// <summary>A key that is called Redis may also be a feature flag or a logger's category.</summary>
    [GeneratedRegex(
        @"\A\s*(true|false|yes|no|on|off|enabled|disabled|none|trace|verbose|debug|info(rmation)?|warn(ing)?|error|critical|fatal)\s*\z",
        RegexOptions.IgnoreCase)]
    private static partial Regex SwitchOrLogLevel();
}
