using System.Runtime.CompilerServices;
using DemoApp.Features.Audience;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Hands out the connections to a cluster's federated Service in turn. A participant keeps theirs on both slides.</summary>
internal sealed class FederatedClients(string cluster, ConnectionSet connections)
{
    private readonly ConditionalWeakTable<Attendee, StrongBox<int>> assigned = [];
    private readonly ExperimentClient oneConnection = ExperimentClients.OneConnection(connections.Databases);
    private readonly ExperimentClient hedging = ExperimentClients.Hedging(connections.Databases);
    private int participants;

    public string Cluster => cluster;

    public ConnectionSet Connections => connections;

    public Task SendOverOneConnectionAsync(Attendee sender) => oneConnection(FindConnection(sender));

    public Task SendWithHedgingAsync(Attendee sender) => hedging(FindConnection(sender));

    private int FindConnection(Attendee sender) =>
        assigned.GetValue(sender, _ => new(Interlocked.Increment(ref participants) % connections.Databases.Length)).Value;
}
