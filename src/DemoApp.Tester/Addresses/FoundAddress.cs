using System.Net;

namespace DemoApp.Tester.Addresses;

/// <summary>A setting that is an address of Redis, or may be one.</summary>
/// <param name="Value">With the port and the database of the keys beside it.</param>
/// <param name="IsSure">False for a connection string that could as well be another server's.</param>
internal sealed record FoundAddress(string Key, AddressValue Value, bool IsSure)
{
    /// <summary>The key that has the port, if <see cref="Key"/> has only the host.</summary>
    public string? PortKey { get; init; }

    /// <summary>The keys for its TLS, credentials and database.</summary>
    public IReadOnlyList<SiblingKey> Siblings { get; init; } = [];

    public string Variable => ConfigurationKey.ToVariable(Key);

    /// <summary>Whether it has no room for the name of a master, or for any other option.</summary>
    public bool IsHostAndPort => PortKey is not null || (Value.Form == AddressForm.Endpoints && new SettingName(Key).IsListItem);

    /// <summary>The variables that replace it, with their placeholders.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Templates => PortKey is null
        ? [new(Variable, Template)]
        : [new(Variable, TestAddress.HostPlaceholder), new(ConfigurationKey.ToVariable(PortKey), TestAddress.PortPlaceholder)];

    private string Template => Value.Form switch
    {
        AddressForm.Url or AddressForm.OtherUrl => TestAddress.UrlPlaceholder,
        AddressForm.UrlList => TestAddress.UrlsPlaceholder,
        _ when IsHostAndPort => $"{TestAddress.HostPlaceholder}:{TestAddress.PortPlaceholder}",
        _ => TestAddress.AddressPlaceholder,
    };

    public bool HasVariable(string name) => Templates.Any(template => ConfigurationKey.AreSame(template.Key, name));

    public bool LeadsTo(DnsEndPoint server) =>
        Value.Servers.Any(own => own.Port == server.Port && Normalize(own.Host).Equals(Normalize(server.Host), StringComparison.Ordinal));

    private static string Normalize(string host) => host is "127.0.0.1" or "::1" ? "LOCALHOST" : host.ToUpperInvariant();
}
