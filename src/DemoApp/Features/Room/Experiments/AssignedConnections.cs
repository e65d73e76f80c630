using System.Runtime.CompilerServices;
using DemoApp.Features.Audience;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Hands out the connections to one Service in turn. A participant keeps theirs on all slides.</summary>
internal sealed class AssignedConnections(ConnectionSet connections)
{
    private readonly ConditionalWeakTable<Attendee, StrongBox<int>> assigned = [];
    private int participants;

    public ConnectionSet Connections => connections;

    /// <returns>A function that sends one request for a participant.</returns>
    public Func<Attendee, Task> CreateClient(ExperimentSlide slide)
    {
        var client = slide.Client(connections.Databases);
        return sender => client(FindConnection(sender));
    }

    private int FindConnection(Attendee sender) =>
        assigned.GetValue(sender, _ => new(Interlocked.Increment(ref participants) % connections.Databases.Length)).Value;
}
