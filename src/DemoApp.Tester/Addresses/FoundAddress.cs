using System.Net;

namespace DemoApp.Tester.Addresses;

internal enum Certainty
{
    Sure,

    /// <summary>A connection string that could as well be another server's.</summary>
    MayBeOtherServer,

    /// <summary>A variable with a host of Redis. Its service may take a port there, or in a variable that is not set.</summary>
    HasNoPort,
}

/// <summary>A setting that is an address of Redis, or may be one.</summary>
/// <param name="Value">With the port and the database of the keys beside it.</param>
internal sealed record FoundAddress(string Key, AddressValue Value, Certainty Certainty = Certainty.Sure)
{
    /// <summary>Where it is set, as the output names that.</summary>
    public string Source { get; init; } = "";

    /// <summary>The key that has the port, if <see cref="Key"/> has only the host.</summary>
    public string? PortKey { get; init; }

    /// <summary>The keys for its TLS, credentials and database.</summary>
    public IReadOnlyList<SiblingKey> Siblings { get; init; } = [];

    public string Variable => ConfigurationKey.ToVariable(Key);

    public bool IsUsual => UsualVariables.Has(Variable);

    /// <summary>The key of the list that it is an endpoint in; null for any other address.</summary>
    public string? List => Value.Form is AddressForm.BareHost or AddressForm.Endpoints ? new SettingName(Key).List : null;

    /// <summary>Whether it has no room for the name of a master, or for any other option.</summary>
    public bool IsHostAndPort => PortKey is not null || (Value.Form == AddressForm.Endpoints && new SettingName(Key).IsListItem);

    /// <summary>The variables that replace it, with their placeholders.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Templates => PortKey is null
        ? [new(Variable, Template)]
        : [new(Variable, TestAddress.HostPlaceholder), new(ConfigurationKey.ToVariable(PortKey), TestAddress.PortPlaceholder)];

    private string Template => Value.Form switch
    {
        AddressForm.Url or AddressForm.OtherUrl => TestAddress.UrlPlaceholder,
        AddressForm.Unknown when new SettingName(Key).NamesUrlOrSocket => TestAddress.UrlPlaceholder,
        AddressForm.UrlList => TestAddress.UrlsPlaceholder,
        _ when IsHostAndPort => TestAddress.EndpointTemplate,
        _ => TestAddress.AddressPlaceholder,
    };

    public bool HasVariable(string name) => Templates.Any(template => ConfigurationKey.AreSame(template.Key, name));

    public bool LeadsTo(DnsEndPoint server) =>
        Value.Servers.Any(own => own.Port == server.Port && Normalize(own.Host).Equals(Normalize(server.Host), StringComparison.Ordinal));

    private static string Normalize(string host) => host is "127.0.0.1" or "::1" ? "LOCALHOST" : host.ToUpperInvariant();
}
