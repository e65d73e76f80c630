using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Proxy;

/// <summary>Forwards one client's requests and the server's replies, with the faults of its proxy.</summary>
internal sealed class ProxyConnection(Socket socket, int worker, FaultProxy proxy, WireLog log, TimeProvider time) : IDisposable
{
    /// <summary>The first byte of a TLS handshake, with which no RESP request begins.</summary>
    private const byte TlsHandshake = 0x16;

    private static readonly TimeSpan SlowDelay = TimeSpan.FromMilliseconds(100);

    private readonly Conversation conversation = new(log, proxy.Cluster, proxy.Node, worker);
    private readonly CancellationTokenSource stop = new();
    private readonly Stream client = proxy.Certificate is null ? new NetworkStream(socket) : new SslStream(new NetworkStream(socket));
    private readonly bool isSilent = proxy.Mode is ProxyMode.Silent or ProxyMode.Hung;
    private volatile bool isReplica = proxy.Mode == ProxyMode.Demoted;
    private volatile bool isDead, isUnblocked;

    /// <summary>The first command of a Sentinel or a replica that is connected. Their traffic is not the application's.</summary>
    private volatile RedisCommand? peer;
    private bool hasRequests;
    private ITimer? hangUpTimer;

    /// <summary>A dead connection has stopped forwarding, and its socket must stay open.</summary>
    public bool IsDead => isDead;

    public bool LeadsToReplica => isReplica;

    public async Task RunAsync(Func<CancellationToken, Task<Stream>> connect)
    {
        try
        {
            await using var server = isSilent ? null : await connect(stop.Token);
            if (!await ShakeHandsAsync())
            {
                return;
            }
            var requests = ForwardRequestsAsync(server);
            if (server is not null)
            {
                await ForwardRepliesAsync(server);
                conversation.Close(byClient: false);
                await stop.CancelAsync();
            }
            await requests;
            if (client is SslStream && !hasRequests)
            {
                // Some clients check the certificate only after the handshake, and then close the connection without a word.
                log.TlsProblem ??= (TlsProblem.FailedHandshake, log.Now);
            }
            if (isUnblocked)
            {
                await client.WriteAsync(RespValue.EncodeError(ServerStates.Unblocked));
            }
        }
        catch (Exception e) when (IsConnectionError(e))
        {
            // The server is down or the client is gone. The caller closes the client's socket.
        }
        conversation.Close(byClient: false);
    }

    /// <summary>Applies a change of the proxy's mode to this connection. A silent one hangs up.</summary>
    public void Enter(ProxyMode mode)
    {
        var wasReplica = isReplica;
        isReplica = mode is ProxyMode.ReadOnly or ProxyMode.Demoted;
        try
        {
            if (mode == ProxyMode.Refusing || isDead)
            {
                Stop();
                socket.Close(timeout: 0);
            }
            else if (isSilent)
            {
                // A client that closes the connection in response was still waiting for its reply.
                conversation.HungUpAt ??= log.Now;
                socket.Shutdown(SocketShutdown.Send);
            }
            else if (mode == ProxyMode.Hung)
            {
                isDead = true;
                Stop();
            }
            else if (mode == ProxyMode.DeadConnections && peer is null)
            {
                isDead = true;
                proxy.DropPackets(socket);
                Stop();
            }
            else if (isReplica && !wasReplica && conversation.IsBlocked)
            {
                // Redis disconnects blocked clients when it becomes a replica.
                isUnblocked = true;
                Stop();
            }
        }
        catch (Exception e) when (IsConnectionError(e))
        {
            // The client has closed the connection meanwhile.
        }
    }

    public void Dispose()
    {
        hangUpTimer?.Dispose();
        client.Dispose();
        socket.Dispose();
        stop.Dispose();
    }

    private static bool IsConnectionError(Exception e) =>
        e is IOException or SocketException or OperationCanceledException or ObjectDisposedException or InvalidDataException
            or AuthenticationException;

    private ITimer ScheduleHangUp(TimeSpan delay)
    {
        var stalls = proxy.StallMonitor;
        var dueAt = stalls?.RunTime + delay;
        return time.CreateTimer(_ => HangUpIfDue(), null, delay, Timeout.InfiniteTimeSpan);

        void HangUpIfDue()
        {
            if (dueAt - stalls?.RunTime is { Ticks: > 0 } left)
            {
                hangUpTimer?.Change(left, Timeout.InfiniteTimeSpan);
                return;
            }
            Enter(ProxyMode.Silent);
        }
    }

    private void Stop()
    {
        conversation.Close(byClient: false);
        _ = stop.CancelAsync();
    }

    /// <summary>A silent proxy also completes the handshake, so that the commands which get no reply are in the log.</summary>
    /// <returns>Whether the client and the proxy agree on TLS.</returns>
    private async Task<bool> ShakeHandsAsync()
    {
        var first = new byte[1];
        if (await socket.ReceiveAsync(first, SocketFlags.Peek, stop.Token) == 0)
        {
            return false;
        }
        if ((first[0] == TlsHandshake) != (client is SslStream))
        {
            log.TlsProblem ??= (client is SslStream ? TlsProblem.MissingHandshake : TlsProblem.UnexpectedHandshake, log.Now);
            return false;
        }
        try
        {
            if (client is SslStream tls)
            {
                await tls.AuthenticateAsServerAsync(new() { ServerCertificateContext = proxy.Certificate }, stop.Token);
            }
            return true;
        }
        catch (Exception e) when (e is AuthenticationException or IOException)
        {
            log.TlsProblem ??= (TlsProblem.FailedHandshake, log.Now);
            return false;
        }
    }

    private async Task ForwardRequestsAsync(Stream? server)
    {
        try
        {
            await foreach (var (request, frame) in RespValue.ReadAllAsync(client, areRequests: true, stop.Token))
            {
                hasRequests = true;
                if (conversation.HungUpAt is not null)
                {
                    conversation.Close(byClient: false);
                    return;
                }
                if (isSilent && proxy.HangUpAfter is { } delay)
                {
                    hangUpTimer ??= ScheduleHangUp(delay);
                }
                var forwarded = request.Items is [] ? frame : Inspect(new(request), frame);
                await (server?.WriteAsync(forwarded, stop.Token) ?? default);
            }
            // The server still runs what it has received, and then closes its side.
            (server as NetworkStream)?.Socket.Shutdown(SocketShutdown.Send);
            await ((server as SslStream)?.ShutdownAsync() ?? Task.CompletedTask);
            if (server is null || conversation.IsBlocked)
            {
                conversation.Close(byClient: true);
            }
        }
        catch (Exception e) when (IsConnectionError(e))
        {
            conversation.Close(byClient: !stop.IsCancellationRequested);
            await stop.CancelAsync();
        }
        finally
        {
            if (peer?.Name is "REPLCONF")
            {
                proxy.ReplicaLeftAt = log.Now;
            }
        }
    }

    /// <summary>Logs the request, and returns what the server gets for it.</summary>
    private byte[] Inspect(RedisCommand command, byte[] frame)
    {
        peer ??= command.IsFromPeer ? command : null;
        if (peer is not null)
        {
            return frame;
        }
        var scripts = proxy.Scripts;
        if (!isSilent && proxy.Mode != ProxyMode.Loading)
        {
            scripts.Add(command);
        }
        var error = FindError(command);
        var isWrite = scripts.MayHave(command, CommandFlags.Write);
        var tokens = isWrite || RedisCommand.IsPublish(command.Name) ? RequestToken.Find(frame) : [];
        conversation.OnRequest(command, new(!isSilent, isWrite, scripts.Pops(command), tokens, error, scripts.Pushes(command))
        {
            ScriptWrites = scripts.FindWrites(command),
            KeyWrites = isWrite ? new KeyWriteParser(command, time.GetUtcNow()).Parse(scripts.MayStore(command)) : [],
        });

        if (error is { OnlyIfScriptWrites: false })
        {
            return ServerStates.Placeholder;
        }
        if (error is not null)
        {
            return RespValue.EncodeCommand([Encoding.ASCII.GetBytes($"{command.Name}_RO"), .. scripts.HideFlushed(command)[1..]]);
        }
        return command.DigestPositions.Any() ? RespValue.EncodeCommand(scripts.HideFlushed(command)) : frame;
    }

    private InjectedError? FindError(RedisCommand command)
    {
        // In a transaction, a script's error would be nested in the reply to EXEC, so its source decides there.
        var letsServerDecide = command.RunsWritableScript && !conversation.IsInTransaction;
        if (proxy.Mode == ProxyMode.Loading && !ServerStates.WorksWhileLoading(command))
        {
            return new(ServerStates.Loading);
        }
        if (isReplica && proxy.Scripts.MayHave(command, CommandFlags.Write))
        {
            return new(ServerStates.ReadOnly, letsServerDecide);
        }
        if (proxy.Mode == ProxyMode.OutOfMemory && proxy.Scripts.MayHave(command, CommandFlags.NeedsMemory))
        {
            return new(ServerStates.OutOfMemory, letsServerDecide);
        }
        return null;
    }

    private async Task ForwardRepliesAsync(Stream server)
    {
        try
        {
            // What a master sends to a replica is not RESP.
            await foreach (var (reply, frame) in RespValue.ReadAllAsync(server, areRequests: false, stop.Token, () => peer is not null))
            {
                var request = conversation.OnReply(reply);
                var rewritten = request switch
                {
                    null => null,
                    { Error: { } error } => RespValue.EncodeError(error.Text),
                    _ => ServerStates.Rewrite(request.Command, reply, frame, proxy.Mode == ProxyMode.Loading, isReplica),
                };
                if (proxy.Mode == ProxyMode.Slow && request?.SentAt + SlowDelay - log.Now is { Ticks: > 0 } delay)
                {
                    await Task.Delay(delay, time, stop.Token);
                }
                await client.WriteAsync(rewritten ?? frame, stop.Token);
            }
        }
        catch (Exception e) when (IsConnectionError(e))
        {
            // Either side is gone, or a fault has ended the connection.
        }
    }
}
