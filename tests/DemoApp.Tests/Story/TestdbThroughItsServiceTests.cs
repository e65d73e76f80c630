using System.Net.Sockets;
using DemoApp.Redis;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Story;

/// <summary>The lab's wiring of testdb, as a client meets it behind the service's address.</summary>
[CiTier]
public sealed class TestdbThroughItsServiceTests : IAsyncLifetime
{
    private readonly RunningApplication program = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => program.InitializeAsync();

    public ValueTask DisposeAsync() => program.DisposeAsync();

    [Fact]
    public async Task Client_IsRefusedKeysOfTwoSlots_AndIsListedWithItsOwnAddress()
    {
        var service = ConfigurationOptions.Parse(program.Services.GetRequiredService<TestdbSites>().Home.Config.Testdb).EndPoints[0];
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(service, Ct);
        using var replies = new StreamReader(new NetworkStream(socket));

        await socket.SendAsync("MSET a 1 b 2\r\nCLIENT INFO\r\nQUIT\r\n"u8.ToArray(), Ct);

        var text = await replies.ReadToEndAsync(Ct);
        Assert.StartsWith("-CROSSSLOT", text, StringComparison.Ordinal);
        Assert.Contains($" addr={socket.LocalEndPoint} laddr={socket.RemoteEndPoint} ", text, StringComparison.Ordinal);
    }
}
