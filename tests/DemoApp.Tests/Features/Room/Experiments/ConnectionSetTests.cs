using System.Net;
using System.Net.Sockets;
using DemoApp.Features.Room.Experiments;
using DemoApp.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Room.Experiments;

public sealed class ConnectionSetTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task FederatedConnections_ThatWaitForASilentDatabase_AreClosed()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var site = new SiteConfig("a", $"{silent.LocalEndpoint}", $"{silent.LocalEndpoint}", ShopUrl: null);
        var connections = new ConnectionSet(site, ConnectionKind.Kept, count: 16, TimeProvider.System);
        var accepted = await Task.WhenAll(connections.Databases.Select(_ => silent.AcceptSocketAsync(Ct).AsTask()));

        await connections.DisposeAsync().AsTask().WaitAsync(Until.Timeout, Ct);

        await Task.WhenAll(accepted.Select(ReadToEndAsync)).WaitAsync(Until.Timeout, Ct);
        Assert.Equal(16, accepted.Length);
    }

    private static async Task ReadToEndAsync(Socket socket)
    {
        await using var stream = new NetworkStream(socket, ownsSocket: true);
        // A reset ends the connection too.
        await stream.CopyToAsync(Stream.Null, Ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
