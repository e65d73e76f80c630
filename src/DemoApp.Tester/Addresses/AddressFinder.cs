using System.Net;
using System.Text.RegularExpressions;
using DemoApp.Common;

namespace DemoApp.Tester.Addresses;

/// <summary>The rules for which settings are surely an address of Redis, and which may be one.</summary>
internal sealed partial class AddressFinder(SettingValues settings)
{
    /// <summary>In a section about Redis, <c>orders:1</c> is rather the name of a key than a server.</summary>
    private const int MinLikelyPort = 1024;

    /// <returns>In the order of their keys.</returns>
    public List<FoundAddress> Find() =>
    [
        .. settings.Keys.Order(StringComparer.OrdinalIgnoreCase).Select(key => new SettingName(key))
            .Select(name => Classify(name) ?? ClassifyUnknown(name)).OfType<FoundAddress>().Select(Complete),
    ];

    /// <param name="prefix">How the keys of one server begin.</param>
    public IEnumerable<SiblingKey> FindSiblings(string prefix) =>
        settings.Select(setting => SiblingKey.Parse(prefix, setting.Key, setting.Value.Text)).OfType<SiblingKey>();

    private FoundAddress? Classify(SettingName name) => AddressValue.Parse(settings[name.Key].Text) switch
    {
        null => null,
        { Form: AddressForm.BareHost } value => ClassifyHost(name, value),
        { Form: AddressForm.Endpoints } when name.NamesText => null,
        var value when value.ShowsRedis || IsNamedAsRedis(name, value) => new(name.Key, value),
        { Form: AddressForm.Endpoints } value when name.IsConnectionString => new(name.Key, value, Certainty.MayBeOtherServer),
        _ => null,
    };

    private FoundAddress? ClassifyUnknown(SettingName name)
    {
        var text = settings[name.Key].Text;
        var isHarmless = string.IsNullOrWhiteSpace(text) || HttpUrl().IsMatch(text) || SwitchOrLogLevel().IsMatch(text);
        return name.PromisesRedis && !isHarmless ? new(name.Key, new(AddressForm.Unknown, [])) : null;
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
        if (!name.NamesAddress || SwitchOrLogLevel().IsMatch(settings[name.Key].Text))
        {
            return null;
        }
        if (FindPortKey(name) is not { } portKey)
        {
            var needsPort = name.EndsInHost && !settings[name.Key].IsInJson;
            var certainty = needsPort ? Certainty.HasNoPort : Certainty.Sure;
            return name.NamesRedis ? new(name.Key, value, certainty) : null;
        }
        var hasPort = ushort.TryParse(settings.GetValueOrDefault(portKey)?.Text, out var port);
        if (!name.NamesRedis && !AddressValue.UsualPorts.Contains(port))
        {
            return null;
        }
        var servers = value.Servers.Select(server => new DnsEndPoint(server.Host, hasPort ? port : RedisUrl.DefaultPort));
        return new(name.Key, value with { Servers = [.. servers] }) { PortKey = portKey };
    }

    /// <summary>The test always sets REDIS_PORT, so the hosts beside that variable have a port.</summary>
    private string? FindPortKey(SettingName name)
    {
        if (name.Prefix is null)
        {
            return null;
        }
        var keys = name.EndsInHost ? settings.Keys.Append(UsualVariables.Port) : settings.Keys;
        return keys.FirstOrDefault(key => key.Equals($"{name.Prefix}Port", StringComparison.OrdinalIgnoreCase));
    }

    private FoundAddress Complete(FoundAddress found)
    {
        var siblings = new SettingName(found.Key).SiblingPrefixes.SelectMany(FindSiblings).ToList();
        var value = found.Value;
        if (value.Database == 0 && int.TryParse(siblings.Find(sibling => sibling.Kind == SiblingKind.Database)?.Value, out var database))
        {
            value = value with { Database = database };
        }
        return found with { Value = value, Siblings = siblings, Source = settings[found.Key].Source };
    }

    [GeneratedRegex(@"\A\s*https?://", RegexOptions.IgnoreCase)]
    private static partial Regex HttpUrl();

    /// <summary>A key that is called Redis may also be a feature flag or a logger's category.</summary>
    [GeneratedRegex(
        @"\A\s*(true|false|yes|no|on|off|enabled|disabled|none|trace|verbose|debug|info(rmation)?|warn(ing)?|error|critical|fatal)\s*\z",
        RegexOptions.IgnoreCase)]
    private static partial Regex SwitchOrLogLevel();
}
