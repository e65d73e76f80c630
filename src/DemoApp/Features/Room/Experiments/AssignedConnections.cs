using System.Runtime.CompilerServices;
using DemoApp.Features.Audience;
using DemoApp.Redis;
using StackExchange.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Holds the connections to one Service, and hands them out in turn. A participant keeps their place on all slides.</summary>
/// <remarks>Its owner locks around <see cref="CreateTrial"/>, and disposes it only after the last call of that.</remarks>
internal sealed class AssignedConnections : IAsyncDisposable
{
    private const int FederatedCount = 16;

    private readonly ConditionalWeakTable<Attendee, StrongBox<int>> places = [];
    private readonly Dictionary<ConnectionKind, ConnectionSet> sets = [];
    private readonly SiteConfig site;
    private readonly TimeProvider time;
    private ImmutableArray<Task<IDatabase>>? reconnecting;
    private int participants;

    public AssignedConnections(SiteConfig site, string service, TimeProvider time)
    {
        (this.site, this.time) = (site, time);
        if (service == TestdbRoute.Own)
        {
            Open(ConnectionKind.Defaults, count: 1);
            Open(ConnectionKind.ShortTimeout, count: 1);
        }
        else
        {
            Open(ConnectionKind.Kept, FederatedCount);
        }
    }

    /// <summary>Completes when the first connection has been opened.</summary>
    public Task FirstOpened => Task.WhenAny(sets.Values.SelectMany(set => set.Databases));

    public Trial CreateTrial(ShownExperiment shown, ResultStore phones, ResultStore testClients)
    {
        var kind = shown.Slide.Connections;
        var databases = kind == ConnectionKind.Reconnecting ? reconnecting ??= ReplaceStuck() : sets[kind].Databases;
        return new(shown, sender => shown.Slide.Client(Find(sender)), phones, testClients)
        {
            // A kept connection to a silent database never finishes its handshake, and that wait is what its slide shows.
            Connect = sender => kind == ConnectionKind.Kept ? Task.CompletedTask : Find(sender),
        };

        Task<IDatabase> Find(Attendee sender) => databases[FindPlace(sender) % databases.Length];
    }

    public async ValueTask DisposeAsync() => await Task.WhenAll(sets.Values.Select(set => set.DisposeAsync().AsTask()));

    private ConnectionSet Open(ConnectionKind kind, int count) => sets[kind] = new(site, kind, count, time);

    private ImmutableArray<Task<IDatabase>> ReplaceStuck()
    {
        var databases = sets[ConnectionKind.Kept].Databases.ToBuilder();
        int[] stuck = [.. Enumerable.Range(0, databases.Count).Where(place => !IsConnected(databases[place]))];
        foreach (var (place, replacement) in stuck.Zip(Open(ConnectionKind.Reconnecting, stuck.Length).Databases))
        {
            databases[place] = replacement;
        }
        return databases.ToImmutable();

        static bool IsConnected(Task<IDatabase> database) =>
            database is { IsCompletedSuccessfully: true, Result.Multiplexer.IsConnected: true };
    }

    private int FindPlace(Attendee sender) =>
        places.GetValue(sender, _ => new(Interlocked.Increment(ref participants) % FederatedCount)).Value;
}
