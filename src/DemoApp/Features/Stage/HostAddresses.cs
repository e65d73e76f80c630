using System.Collections.Immutable;
using System.Globalization;
using System.Net;

namespace DemoApp.Features.Stage;

/// <summary>How this machine is reached.</summary>
/// <param name="Listens">The addresses the program listens on.</param>
/// <param name="Own">The machine's addresses in the network, the likeliest first.</param>
/// <param name="IsTold">Whether who asks may know them.</param>
internal sealed record HostAddresses(ImmutableArray<Uri> Listens, ImmutableArray<IPAddress> Own, bool IsTold)
{
    private const string Unnamed = "ADDRESS-OF-THIS-MACHINE";
    private static readonly Uri Usual = new("http://localhost:8080");

    public Uri Door => Listens.IsEmpty ? Usual : Listens[0];

    /// <summary>What to call it in an address.</summary>
    public string Name => IsTold && Own is [var first, ..] ? first.ToString() : Unnamed;

    /// <summary>Only this machine itself gets in.</summary>
    public bool IsClosed => !Listens.IsEmpty && Listens.All(door => door.IsLoopback);

    /// <summary>Whether an address names one of this machine's and the program's own port.</summary>
    public bool IsOwnDoor(string address) => Uri.TryCreate(address, UriKind.Absolute, out var uri)
        && Listens.Any(door => door.Port == uri.Port) && IPAddress.TryParse(uri.Host, out var ip) && Own.Contains(ip);

    /// <summary>An address in the machine's network at which the program listens. Null: there is none, or it is not told.</summary>
    /// <param name="path">Below which the shop is.</param>
    public string? AddressFor(string path) => !IsTold ? null : Listens
        .Select(door => (Door: door, Host: HostOf(door))).Where(one => one.Host is not null)
        .Select(one => string.Create(CultureInfo.InvariantCulture, $"{one.Door.Scheme}://{one.Host}:{one.Door.Port}{path}")).FirstOrDefault();

    /// <summary>A door at every address is at each of the machine's own.</summary>
    private IPAddress? HostOf(Uri door) =>
        !IPAddress.TryParse(door.DnsSafeHost, out var ip) ? null
        : ip.Equals(IPAddress.Any) || ip.Equals(IPAddress.IPv6Any) ? Own.FirstOrDefault()
        : Own.Contains(ip) ? ip : null;
}
