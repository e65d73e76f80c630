using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using DemoApp.Tester.Addresses;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Proxy;

/// <summary>One cluster's address. It logs what passes, and causes the faults, so that they are the same for every server.</summary>
/// <param name="tryDropPackets">Makes the kernel drop what arrives for a socket, and returns whether that is possible.</param>
internal sealed class FaultProxy(
    int cluster, IPEndPoint address, IRedisServer server, ScriptCache scripts, Func<Socket, bool> tryDropPackets, WireLog log,
    TimeProvider time) : IAsyncDisposable
{
    private static readonly TimeSpan PortTimeout = TimeSpan.FromSeconds(5), RetryDelay = TimeSpan.FromMilliseconds(50);
    private static readonly bool HasIPv6Loopback = CanBindIPv6Loopback();

    private readonly Lock gate = new();
    private readonly Dictionary<ProxyConnection, Task> connections = [];
    private readonly List<(TimeSpan At, ProxyMode Mode)> history = [];
    private volatile Socket[] listeners = [];

    public int Cluster => cluster;

    /// <inheritdoc cref="Exchange.Node"/>
    public int Node { get; init; }

    /// <summary>Makes it speak TLS to its clients.</summary>
    public SslStreamCertificateContext? Certificate { get; init; }

    public int Port => address.Port;

    /// <summary>A further port for each <c>--worker</c>. It has the same faults, and tells whose commands arrive there.</summary>
    public IReadOnlyList<int> WorkerPorts { get; init; } = [];

    public ScriptCache Scripts => scripts;

    public ProxyMode Mode { get; private set; } = ProxyMode.Refusing;

    /// <summary>Each change of the mode, with its time.</summary>
    public IReadOnlyList<(TimeSpan At, ProxyMode Mode)> History => history;

    /// <summary>How long after its first request a silent connection is closed; null to keep it until the mode ends.</summary>
    public TimeSpan? HangUpAfter { get; set; }

    /// <summary>The current scenario's. <see cref="HangUpAfter"/> counts in its run time, as the wait that it tests does.</summary>
    public StallMonitor? StallMonitor { get; set; }

    /// <summary>When it last accepted a connection.</summary>
    public TimeSpan? AcceptedAt { get; private set; }

    /// <summary>When a replica's connection last ended. Later writes have reached no replica, until one connects again.</summary>
    public TimeSpan? ReplicaLeftAt { get; set; }

    /// <summary>It is false once the packets of a dead connection could not be dropped.</summary>
    public bool DropsPackets { get; private set; } = true;

    /// <summary>Whether it has open connections, and all of them lead to a replica.</summary>
    public bool ReachesOnlyReplica
    {
        get
        {
            lock (gate)
            {
                return connections.Count > 0 && connections.Keys.All(connection => connection.LeadsToReplica);
            }
        }
    }

    /// <exception cref="AppTestException">Another program keeps the port.</exception>
    public async Task SetModeAsync(ProxyMode mode, CancellationToken ct = default)
    {
        Socket[][] opened = [];
        if (mode != ProxyMode.Refusing && listeners is [])
        {
            opened = await Task.WhenAll(WorkerPorts.Prepend(Port).Select(port => ListenAsync(port, ct)));
            listeners = [.. opened.SelectMany(sockets => sockets)];
        }
        lock (gate)
        {
            Mode = mode;
            history.Add((log.Now, mode));
            if (mode == ProxyMode.Refusing)
            {
                CloseListeners();
            }
            foreach (var connection in connections.Keys)
            {
                connection.Enter(mode);
            }
        }
        foreach (var (worker, sockets) in opened.Index())
        {
            Array.ForEach(sockets, listener => _ = AcceptAsync(listener, worker));
        }
    }

    public void DropPackets(Socket socket) => DropsPackets &= tryDropPackets(socket);

    public async ValueTask DisposeAsync()
    {
        await SetModeAsync(ProxyMode.Refusing);
        KeyValuePair<ProxyConnection, Task>[] left;
        lock (gate)
        {
            left = [.. connections];
        }
        foreach (var (connection, running) in left)
        {
            await running;
            connection.Dispose();
        }
    }

    private void CloseListeners()
    {
        var closing = listeners;
        listeners = [];
        foreach (var listener in closing)
        {
            if (OperatingSystem.IsLinux())
            {
                // A program that is being started at this moment has a copy of the socket, and would keep the port open.
                listener.Shutdown(SocketShutdown.Both);
            }
            listener.Dispose();
        }
    }

    /// <summary>A container may have IPv6 without this address.</summary>
    private static bool CanBindIPv6Loopback()
    {
        try
        {
            using var socket = new Socket(AddressFamily.InterNetworkV6, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(IPAddress.IPv6Loopback, 0));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    /// <summary>A client may try ::1 first for localhost. Windows takes seconds to refuse that, and another Redis may be there.</summary>
    private async Task<Socket[]> ListenAsync(int port, CancellationToken ct)
    {
        var needsIPv6 = HasIPv6Loopback && TestListener.IncludesLocalhost(address.Address);
        IPAddress[] hosts = needsIPv6 ? [address.Address, IPAddress.IPv6Loopback] : [address.Address];
        return await Task.WhenAll(hosts.Select(host => ListenAsync(new IPEndPoint(host, port), ct)));
    }

    private async Task<Socket> ListenAsync(IPEndPoint endpoint, CancellationToken ct)
    {
        for (var deadline = log.Now + PortTimeout; ; await Task.Delay(RetryDelay, time, ct))
        {
            var socket = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            try
            {
                socket.Bind(endpoint);
                socket.Listen();
                return socket;
            }
            catch (SocketException e)
            {
                socket.Dispose();
                if (e.SocketErrorCode != SocketError.AddressAlreadyInUse || log.Now > deadline)
                {
                    var hint = e.SocketErrorCode == SocketError.AddressNotAvailable
                        ? "--listen needs an address of this machine." : "Stop the other program, or set another --port.";
                    throw new AppTestException($"Cannot listen on {endpoint}: {e.Message}. {hint}");
                }
            }
        }
    }

    private async Task AcceptAsync(Socket socket, int worker)
    {
        while (listeners.Contains(socket))
        {
            try
            {
                Add(await socket.AcceptAsync(), worker);
            }
            catch (Exception e) when (e is SocketException or ObjectDisposedException or IOException)
            {
                // The port was closed, the client is already gone, or the process is out of file descriptors.
                await Task.Delay(RetryDelay, time);
            }
        }
    }

    private void Add(Socket socket, int worker)
    {
        lock (gate)
        {
            if (Mode == ProxyMode.Refusing)
            {
                socket.Close(timeout: 0);
                return;
            }
            socket.NoDelay = true;
            AcceptedAt = log.Now;
            var connection = new ProxyConnection(socket, worker, this, log, time);
            connections.Add(connection, Task.Run(() => RunAsync(connection)));
        }
    }

    private async Task RunAsync(ProxyConnection connection)
    {
        await connection.RunAsync(ct => server.ConnectAsync(cluster, ct));
        lock (gate)
        {
            if (!connection.IsDead)
            {
                connections.Remove(connection);
                connection.Dispose();
            }
        }
    }
}
