namespace DemoApp.Features.Operations.Model;

/// <summary>
/// What a reset needs from the lab beyond the Kubernetes API. This part may not name the lab's types. Real clusters have no such service,
/// and neither has a lab on real control planes.
/// </summary>
internal interface IResettableLab
{
    /// <summary>False until the lab's controllers have started.</summary>
    bool IsStarted { get; }

    /// <summary>Is cancelled by the next write of somebody else than DemoApp that may outdate a reset's steps.</summary>
    CancellationToken NextOutsideWrite { get; }

    /// <summary>The clusters whose database holds more than its first memory limit allows.</summary>
    ImmutableArray<string> FullClusters { get; }

    DrillRemains Drill { get; }

    /// <summary>Returns what a restore would do now, and what it would keep.</summary>
    ImmutableArray<LabChange> Compare();

    /// <summary>Moves the lab's own objects towards their first state. Call it until nothing is pending.</summary>
    /// <param name="keepsOutage">Whether the faults, the routes and the federation stay, because a shop may still depend on them.</param>
    /// <param name="freesMemory">Whether it deletes the objects that have <see cref="LabChange.FillsMemory"/>.</param>
    Task<LabPass> RestoreAsync(bool keepsOutage, bool freesMemory, CancellationToken ct);

    /// <summary>Finds the shop's keys that hold a value of another type, which makes the pages that use them fail.</summary>
    /// <returns>None if the database does not answer.</returns>
    Task<string[]> FindBrokenKeysAsync(string cluster, CancellationToken ct);

    /// <returns>The keys that it has deleted.</returns>
    Task<string[]> DeleteBrokenKeysAsync(string cluster, CancellationToken ct);

    Task<MemoryFiller> FindFillerAsync(string cluster, CancellationToken ct);

    /// <returns>The number of deleted keys; null if the database does not answer.</returns>
    Task<long?> DeleteOtherKeysAsync(string cluster, CancellationToken ct);
}

/// <summary>What takes most of a full database's memory. It is unknown while the database does not answer.</summary>
internal enum MemoryFiller { Unknown, ShopData, OtherKeys }

/// <summary>What is left of the last drill in the lab.</summary>
internal enum DrillRemains
{
    None,
    /// <summary>The drill runs, or has ended without a restore.</summary>
    Incident,
    /// <summary>The drill is bringing the lab back to its checkpoint.</summary>
    Restoring,
}

internal enum LabAction
{
    Create,
    Update,
    Delete,
    Keep,
}

/// <summary>What a reset does with one object of the lab.</summary>
/// <param name="Resource">The object's resource, such as configmaps.</param>
/// <param name="Description">Names the object in a sentence, such as "the ConfigMap demoapp-route".</param>
/// <param name="Detail">The fields that differ, or why the object is deleted; null if there is nothing to add.</param>
/// <param name="IsPartOfOutage">Whether only a fault, a route or a federation makes the difference.</param>
internal sealed record LabChange(
    string Cluster, LabAction Action, string Resource, string Name, string Description, string? Detail, bool IsPartOfOutage)
{
    /// <summary>Whether the API server is full, and this is one of the users' largest objects. Its deletion needs a confirm.</summary>
    public bool FillsMemory { get; init; }
}

/// <param name="Pending">Names an object that needs another pass; null if there is none.</param>
/// <param name="Unready">Names something that the controllers still have to bring up; null if the lab runs as at its start.</param>
internal sealed record LabPass(ImmutableArray<LabChange> Changes, string? Pending, string? Unready);

/// <summary>How the lab differs from its first state, read just before a reset is planned.</summary>
/// <param name="BrokenKeys">The shop's keys that hold a value of another type.</param>
/// <param name="FullOfShopData">The clusters whose database is full, mostly of carts and orders.</param>
/// <param name="FullOfOtherKeys">The clusters whose database is full, mostly of keys that are not the shop's.</param>
internal sealed record LabInventory(
    ImmutableArray<LabChange> Changes, bool HasDrill, ImmutableArray<string> BrokenKeys, ImmutableArray<string> FullOfShopData,
    ImmutableArray<string> FullOfOtherKeys);
