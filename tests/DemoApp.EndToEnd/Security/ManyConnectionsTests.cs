using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Security;

/// <summary>Ten thousand who have asked once and stay connected. Both ends in one process would need more files than many systems allow.</summary>
[Collection(Labs.Process)]
[FullTier("It opens ten thousand connections.")]
public sealed class ManyConnectionsTests(ProcessLab shared) : SharedLabTests(shared)
{
    private const int Connections = 10_000;
    private const int AtOnce = 200;

    /// <summary>What a connection that waits may cost, in bytes.</summary>
    private const double Each = 20_000;
    private static readonly byte[] Request = Encoding.ASCII.GetBytes("GET /livez HTTP/1.1\r\nHost: x\r\n\r\n");

    [Fact]
    public async Task Connections_TenThousandThatStay_TakeLittleAndKeepNobodyOut()
    {
        // What the first requests have compiled is there for all others.
        var sockets = new List<Socket>(await ConnectAsync(Lab.Address, AtOnce));
        var before = await ResidentAsync(Lab);
        try
        {
            while (sockets.Count < Connections)
            {
                sockets.AddRange(await ConnectAsync(Lab.Address, AtOnce));
            }
            foreach (var path in new[] { "/", "/sites/demo-clusterb", "/admin", "/api/v1/live", "/readyz" })
            {
                Assert.Equal(200, await Lab.StatusAsync(path));
            }
            var each = (await ResidentAsync(Lab) - before) / (Connections - AtOnce);
            TestContext.Current.SendDiagnosticMessage("{0:0} bytes a connection", each);
            Assert.True(each < Each, $"{each:0} bytes a connection");
            Assert.True(await MetricAsync(Lab, "process_open_fds") > Connections);
        }
        finally
        {
            sockets.ForEach(socket => socket.Dispose());
        }
        await Until.SeenAsync("they are let go", () => MetricAsync(Lab, "process_open_fds"), open => open < AtOnce + 1_000);
        Assert.Equal(200, await Lab.StatusAsync("/"));
    }

    private static Task<Socket[]> ConnectAsync(Uri address, int count) => Task.WhenAll(Enumerable.Range(0, count).Select(async n =>
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        if (OperatingSystem.IsLinux())
        {
            // One address has ports for 28,000 connections, with those that were closed a minute ago.
            socket.Bind(new IPEndPoint(new IPAddress([127, 0, 0, (byte)(2 + (n % 8))]), 0));
        }
        await socket.ConnectAsync(IPAddress.Loopback, address.Port, TestContext.Current.CancellationToken);
        await socket.SendAsync(Request, TestContext.Current.CancellationToken);
        var answer = new byte[2048];
        Assert.NotEqual(0, await socket.ReceiveAsync(answer, TestContext.Current.CancellationToken));
        Assert.StartsWith("HTTP/1.1 200", Encoding.ASCII.GetString(answer), StringComparison.Ordinal);
        return socket;
    }));

    private static Task<double> ResidentAsync(DemoProgram program) => MetricAsync(program, "process_resident_memory_bytes");

    private static async Task<double> MetricAsync(DemoProgram program, string name)
    {
        var text = await program.Http.GetStringAsync(new Uri("/metrics", UriKind.Relative), TestContext.Current.CancellationToken);
        return double.Parse(text.Split('\n').First(line => line.StartsWith($"{name} ", StringComparison.Ordinal)).Split(' ')[1], CultureInfo.InvariantCulture);
    }
}
