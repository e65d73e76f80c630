using System.Net;
using StackExchange.Redis.Configuration;

namespace DemoApp.Redis.Connections;

/// <summary>
/// Keeps a password from going to an address that a server has merely announced. With the cluster API, a server announces addresses of its
/// own network, and in DemoApp's network they may be a stranger's. The client gets the given address in their place.
/// </summary>
/// <param name="nodes">The networks in which the user allows announced addresses.</param>
internal sealed class GivenAddressTunnel(EndPoint given, IReadOnlyList<IPNetwork> nodes) : Tunnel
{
    public override ValueTask<EndPoint?> GetSocketConnectEndpointAsync(EndPoint endpoint, CancellationToken cancellationToken)
    {
        var isAllowed = endpoint is IPEndPoint announced && nodes.Any(network => network.Contains(announced.Address));
        return new(isAllowed ? endpoint : given);
    }
}
