using System.Collections.Concurrent;
using System.Net;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>Holds what all connections of an endpoint share.</summary>
/// <param name="Password">Null if clients need none.</param>
/// <param name="FindOrigin">Maps the ends of a proxy's connection to those of the connection that its client made.</param>
internal sealed record ClientContext(
    ISite Site, string? Password, Func<(IPEndPoint, IPEndPoint), (IPEndPoint, IPEndPoint)> FindOrigin, TimeProvider Time, ILogger Logger)
{
    private long connections;
    private long commandsOfClosed;

    /// <summary>Limits one command, and the commands that wait behind unread replies.</summary>
    public long MaxRequestBytes { get; init; } = long.MaxValue;

    /// <summary>The connections that are being served, by their ids.</summary>
    public ConcurrentDictionary<long, Conversation> Clients { get; } = new();

    public ApplicationStatistics Applications { get; } = new(Time);

    public MessageBroker Broker { get; } = new();

    public long TotalConnections => Interlocked.Read(ref connections);

    public long TotalCommands => Interlocked.Read(ref commandsOfClosed) + Clients.Values.Sum(client => client.Commands);

    /// <returns>The id of the new connection.</returns>
    public long CountConnection() => Interlocked.Increment(ref connections);

    public void Remove(Conversation client)
    {
        if (Clients.TryRemove(client.Id, out _))
        {
            Interlocked.Add(ref commandsOfClosed, client.Commands);
        }
    }
}
