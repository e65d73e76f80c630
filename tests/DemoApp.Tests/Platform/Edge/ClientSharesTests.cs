using System.Net;
using DemoApp.Platform.Edge;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

public sealed class ClientSharesTests : IDisposable
{
    private static readonly IPAddress Client = IPAddress.Parse("203.0.113.7");
    private readonly ClientShares shares = new(new ClientLimits(RequestsPerSecond: 1, Burst: 60));

    public void Dispose() => shares.Dispose();

    [Fact]
    public void Clients_AmongManyOthers_HaveTheirBurstAndNoMore()
    {
        Assert.InRange(Taken(Client, 100), 60, 90);
        for (var n = 0; n < 5_000; n++)
        {
            Assert.True(shares.TryTake(new IPAddress(n)));
        }
        Assert.InRange(Taken(Client, 100), 0, 40);
    }

    private int Taken(IPAddress client, int tries) => Enumerable.Range(0, tries).Count(_ => shares.TryTake(client));
}
