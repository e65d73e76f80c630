using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using System.Net.Sockets;
using DemoApp.Lab.Network.Faults;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Network;

/// <summary>
/// What kube-proxy does for one service: listens only while a backend is ready, and gives each new connection to one of them.
/// There is no locality and no health check. A connection stays with its backend until one of the two ends: taking a backend off
/// the list moves nothing.
/// </summary>
internal sealed partial class ServiceAddress : IAsyncDisposable
{
    private const int KeepAliveSeconds = 300;
    private readonly Lock gate = new();
    private readonly ILogger logger;
    private readonly CancellationTokenSource stop = new();
    private readonly ConcurrentDictionary<Task, byte> connections = new();
    private readonly DeadSockets deadSockets;
    private ImmutableArray<Backend> backends = [];
    private volatile Socket? listener;
    private Task accepting = Task.CompletedTask;
    private int next;

    /// <param name="listen">Port 0: a free one is chosen when the address first listens, and kept.</param>
    /// <param name="time">Backs off after a failed accept.</param>
    /// <param name="logger">Says when the address opens, closes, and finds a backend dead.</param>
    public ServiceAddress(IPEndPoint listen, TimeProvider time, ILogger logger)
    {
        Listen = listen;
        Time = time;
        this.logger = logger;
        deadSockets = new(time);
    }

    public IPEndPoint Listen { get; private set; }

    public bool IsListening => listener is not null;

    public ConnectionTracker Connections { get; init; } = new();

    private TimeProvider Time { get; }

    /// <summary>Swaps the ready backends; opens the port with the first and closes it with the last.</summary>
    /// <exception cref="PortTakenException">Another program has the port. The list is not changed.</exception>
    public void SetBackends(IReadOnlyList<Backend> ready)
    {
        lock (gate)
        {
            ObjectDisposedException.ThrowIf(stop.IsCancellationRequested, this);
            if (ready.Count > 0 && listener is null)
            {
                listener = Open();
                backends = [.. ready];
                accepting = AcceptAsync(listener);
                Log.Opened(logger, Listen, ready.Count);
                return;
            }

            backends = [.. ready];
            if (ready.Count == 0 && listener is not null)
            {
                Close();
                Log.Closed(logger, Listen);
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        lock (gate)
        {
            if (stop.IsCancellationRequested)
            {
                return;
            }

            Close();
            stop.Cancel();
        }

        await accepting;
        await Task.WhenAll(connections.Keys);
        deadSockets.Dispose();
        stop.Dispose();
    }

    /// <summary>Forgotten first: an accept that ends because of it is no failure.</summary>
    private void Close()
    {
        var closing = listener;
        listener = null;
        if (OperatingSystem.IsLinux())
        {
            // A program that is being started at this moment has a copy of the socket, and would keep the port open.
            closing?.Shutdown(SocketShutdown.Both);
        }

        closing?.Dispose();
    }

    private Socket Open()
    {
        var socket = new Socket(Listen.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(Listen);
            socket.Listen(512);
        }
        catch (SocketException e)
        {
            socket.Dispose();
            if (e.SocketErrorCode is SocketError.AddressAlreadyInUse or SocketError.AccessDenied)
            {
                throw new PortTakenException(Listen, e);
            }

            throw;
        }

        Listen = (IPEndPoint)socket.LocalEndPoint!;
        return socket;
    }

    private async Task AcceptAsync(Socket socket)
    {
        await Task.Yield();
        while (true)
        {
            Socket client;
            try
            {
                client = await socket.AcceptAsync(stop.Token);
            }
            catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException)
            {
                return;
            }
            catch (SocketException e)
            {
                if (listener != socket)
                {
                    return;
                }

                Log.AcceptFailed(logger, Listen, e.SocketErrorCode);
                await Task.Delay(TimeSpan.FromMilliseconds(50), Time, CancellationToken.None);
                continue;
            }

            var connection = ConnectAsync(client);
            connections.TryAdd(connection, 0);
            _ = connection.ContinueWith(done => connections.TryRemove(done, out _), TaskScheduler.Default);
        }
    }

    private async Task ConnectAsync(Socket client)
    {
        var ready = backends;
        if (ready.IsEmpty)
        {
            Splice.Reset(client);
            return;
        }

        // The backend is chosen before the next accept, so that a burst of connections gets them in turn too.
        var backend = ready[(int)((uint)Interlocked.Increment(ref next) % (uint)ready.Length)];
        await Task.Yield();
        var connection = backend.Traffic.Connections.Add(client);
        var endedCleanly = false;
        try
        {
            endedCleanly = await ForwardAsync(client, backend, connection.Killed.Task);
        }
        finally
        {
            if (backend.Traffic.Connections.Remove(connection))
            {
                deadSockets.Add(client);
            }
            else if (endedCleanly)
            {
                client.Dispose();
            }
            else
            {
                Splice.Reset(client);
            }
        }
    }

    /// <summary>Connects to the backend and copies both ways. It closes the backend's socket, but never the client's.</summary>
    /// <returns>Whether both sides ended the connection in order.</returns>
    private async Task<bool> ForwardAsync(Socket client, Backend backend, Task killed)
    {
        var (target, traffic) = backend;
        using var server = new Socket(target.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            client.NoDelay = true;
            // As Redis' tcp-keepalive: a laptop that went to sleep says no goodbye.
            client.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            client.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, KeepAliveSeconds);
            await server.ConnectAsync(target, stop.Token);
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            Log.BackendRefused(logger, Listen, target);
            return false;
        }

        using var tracked = Connections.Track(client, server);

        // A cluster's pods share one loopback port, so a connection to a dying pod would otherwise live on at its successor.
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop.Token);
        var splice = Splice.RunAsync(client, server, traffic, Time, end.Token);
        if (await Task.WhenAny(splice, traffic.PodDeleted, killed) != splice)
        {
            await end.CancelAsync();
        }
        var endedCleanly = await splice;
        if (!endedCleanly)
        {
            Splice.Reset(server);
        }
        return endedCleanly;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Debug, Message = "Service address {Address} open, {Backends} backends")]
        public static partial void Opened(ILogger logger, IPEndPoint address, int backends);

        [LoggerMessage(Level = LogLevel.Debug, Message = "Service address {Address} closed: no ready backend")]
        public static partial void Closed(ILogger logger, IPEndPoint address);

        [LoggerMessage(Level = LogLevel.Debug, Message = "Service address {Address}: backend {Backend} refused")]
        public static partial void BackendRefused(ILogger logger, IPEndPoint address, IPEndPoint backend);

        [LoggerMessage(Level = LogLevel.Warning, Message = "Service address {Address}: accept failed, {Error}")]
        public static partial void AcceptFailed(ILogger logger, IPEndPoint address, SocketError error);
    }
}

/// <summary>Where a service's connection may lead, and the faults on the way there.</summary>
internal sealed record Backend(IPEndPoint EndPoint, TrafficShape Traffic);
