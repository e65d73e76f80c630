using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Drill;

/// <summary>Observes the shops with test writes, and reads the clusters and their data. It knows no remedy, so any fix counts.</summary>
internal sealed class DrillCheck(DrillRecord drill, Canary canary, ObservedStates states, TimeProvider time) : IAsyncDisposable
{
    /// <summary>The keys are stored with the drill, which is saved after every check.</summary>
    private const int MaxKeys = 1000;

    /// <summary>The number of acknowledged writes of each shop so far.</summary>
    public ImmutableDictionary<string, int> Writes { get; private set; } = drill.Writes;

    /// <summary>Looks for each shop's previous write, which has had time to replicate, and makes the next one.</summary>
    public async Task<Observation> RunAsync(CancellationToken ct)
    {
        var (at, world) = (time.GetUtcNow(), states.Current);
        string[] previousWrites = [.. Writes.Select(shop => Member(shop.Key, shop.Value))];
        var reading = ReadObjectsAsync(ct);
        var finding = Task.WhenAll(RespondingDatabases(world).Select(name => canary.FindAsync(name, previousWrites, ct)));
        var writing = Task.WhenAll(
            world.Names.Select(name => canary.WriteAsync(name, Member(name, Writes.GetValueOrDefault(name) + 1), ct)));
        await Task.WhenAll(reading, finding, writing);
        var (objects, foundByDatabase, latencies) = (await reading, await finding, await writing);

        List<ShopCheck> shops = [];
        foreach (var (name, latency) in world.Names.Zip(latencies))
        {
            var count = Writes.GetValueOrDefault(name);
            var isAcknowledged = latency is not null;
            bool? replicates = null;
            if (isAcknowledged && count > 0)
            {
                replicates = foundByDatabase.All(members => members is not null && members.Contains(Member(name, count)));
            }

            shops.Add(new(name, objects.GetValueOrDefault(name)?.HasReadyShop, latency, replicates)
            {
                UsualLatency = IsStillDelayed(name, world) ? TimeSpan.Zero : latencies.Min().GetValueOrDefault(),
                Databases = [.. RespondingDatabases(world)],
            });
            if (isAcknowledged)
            {
                Writes = Writes.SetItem(name, count + 1);
            }
        }

        return new(at, world, [.. shops], objects);
    }

    /// <returns>The objects of each cluster whose API server answers.</returns>
    public async Task<ImmutableDictionary<string, DrillObjects>> ReadObjectsAsync(CancellationToken ct)
    {
        var clusters = await Task.WhenAll(states.Current.Names.Select(async name => (Name: name, Objects: await TryReadAsync(name, ct))));
        return clusters.Where(cluster => cluster.Objects is not null)
            .ToImmutableDictionary(cluster => cluster.Name, cluster => cluster.Objects!);
    }

    /// <returns>Null if a cluster or a database could not be read.</returns>
    public async Task<Baseline?> ReadBaselineAsync(CancellationToken ct)
    {
        var world = states.Current;
        var objects = await ReadObjectsAsync(ct);
        var lists = await Task.WhenAll(RespondingDatabases(world).Select(name => canary.ListKeysAsync(name, MaxKeys + 1, ct)));
        if (objects.Count < world.Clusters.Length || lists.Contains(null))
        {
            return null;
        }

        // A key that has not replicated yet would seem lost while its database is down.
        var everywhere = lists.SelectMany(keys => keys!).GroupBy(key => key.Name).Where(copies => copies.Count() >= lists.Length);
        return new(objects, [.. everywhere.Select(copies => copies.First()).Take(MaxKeys)])
        {
            IsSample = lists.Any(keys => keys!.Length > MaxKeys),
        };
    }

    /// <summary>Returns the data that no responding database has any more; null if none responds, or one could not be read.</summary>
    public async Task<DataLoss?> FindLossAsync(ImmutableArray<StoredKey> before, int fillerBytes, CancellationToken ct)
    {
        string[] databases = [.. RespondingDatabases(states.Current)];
        string[] keys = [.. before.Select(key => key.Name)];
        var contents = await Task.WhenAll(databases.Select(name => canary.ReadAsync(name, keys, drill.Setup.Name, ct)));
        if (contents.Length == 0 || contents.Contains(null))
        {
            return null;
        }

        // The expiry that was noted is late by the time that its reply took, so a key that expires soon may already be gone.
        var soon = time.GetUtcNow().AddSeconds(1).ToUnixTimeMilliseconds();
        var expectedKeys = before.Where(key => key.ExpiresAt is null || key.ExpiresAt > soon).Select(key => key.Name);
        var lostKeys = expectedKeys.Except(contents.SelectMany(content => content!.Keys));
        var isFillerLost = contents.All(content => content!.FillerBytes < fillerBytes);
        if (isFillerLost)
        {
            lostKeys = lostKeys.Prepend(drill.Setup.Name);
        }

        var keptWrites = contents.SelectMany(content => content!.Members).ToHashSet(StringComparer.Ordinal);
        var missingByShop = Writes.ToDictionary(shop => shop.Key, shop => CountMissing(shop.Key, shop.Value));
        var deletedWrites = missingByShop.Where(shop => databases.Contains(shop.Key)).Sum(shop => shop.Value);
        return new([.. lostKeys], missingByShop.Values.Sum(), deletedWrites);

        int CountMissing(string shop, int writes) =>
            Enumerable.Range(1, writes).Count(number => !keptWrites.Contains(Member(shop, number)));
    }

    public Task<WriteReply?> ProbeWriteAsync(string cluster, CancellationToken ct) => canary.ProbeWriteAsync(cluster, ct);

    public ValueTask DisposeAsync() => canary.DisposeAsync();

    /// <summary>A database that is down cannot replicate, and need not once its shop has failed over.</summary>
    private static IEnumerable<string> RespondingDatabases(ObservedState world) =>
        world.Names.Where(name => world.Answers(name) || (world.Route(name) is { Service: ClusterConfig.Own, Answers: true }));

    /// <summary>Returns the value that a shop's test write with this number stores.</summary>
    private static string Member(string shop, int number) => $"{shop}:{number}";

    /// <summary>A healthy shop that happens to be as slow must not hide the drill's own delay.</summary>
    private bool IsStillDelayed(string shop, ObservedState world) => world.Route(shop).Service == ClusterConfig.Own
        && world.Cluster(shop).Chaos.Find(drill.Setup.Name) is { IsInjected: true, LatencyMs: > 0 };

    private async Task<DrillObjects?> TryReadAsync(string cluster, CancellationToken ct)
    {
        try
        {
            return await states.Commands(cluster).Drill.ReadAsync(ct);
        }
        catch (ApiAnswerException)
        {
            return null;
        }
    }
}

/// <param name="Keys">The keys that are gone.</param>
/// <param name="MissingWrites">The acknowledged test writes that no responding database has.</param>
/// <param name="DeletedWrites">Those whose shop's database responds. One that is down may still have its last writes on disk.</param>
internal sealed record DataLoss(ImmutableArray<string> Keys, int MissingWrites, int DeletedWrites);
