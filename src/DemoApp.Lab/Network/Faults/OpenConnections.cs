using System.Net.Sockets;

namespace DemoApp.Lab.Network.Faults;

/// <summary>Tracks the connections that are open to one pod, so that a fault can kill them.</summary>
internal sealed class OpenConnections
{
    private readonly Lock gate = new();
    private readonly HashSet<Connection> open = [];

    public Connection Add(Socket client)
    {
        var connection = new Connection(client);
        lock (gate)
        {
            open.Add(connection);
        }
        return connection;
    }

    /// <summary>Call this when forwarding has stopped, and before the client's socket is closed.</summary>
    /// <returns>Whether the connection was killed. If so, its client's socket has to stay open.</returns>
    public bool Remove(Connection connection)
    {
        lock (gate)
        {
            open.Remove(connection);
            connection.Removed.TrySetResult();
            return connection.Killed.Task.IsCompleted;
        }
    }

    /// <summary>Kills the connections that are open now, and waits until none of them forwards any more.</summary>
    /// <param name="dropPackets">Whether to attach a <see cref="PacketFilter"/> to each.</param>
    /// <returns>Whether the packets of all of them are dropped.</returns>
    public async Task<bool> KillAsync(bool dropPackets)
    {
        Connection[] killed;
        var allDropped = dropPackets;
        lock (gate)
        {
            killed = [.. open];
            foreach (var connection in killed)
            {
                allDropped &= dropPackets && PacketFilter.TryAttach(connection.Client);
                connection.Killed.TrySetResult();
            }
        }
        await Task.WhenAll(killed.Select(connection => connection.Removed.Task));
        return allDropped;
    }

    internal sealed class Connection(Socket client)
    {
        public Socket Client => client;

        public TaskCompletionSource Killed { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Removed { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
