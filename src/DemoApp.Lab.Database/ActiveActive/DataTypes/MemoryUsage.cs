namespace DemoApp.Lab.Database.ActiveActive.DataTypes;

/// <summary>Estimates the bytes that a key would take in Redis. The memory limit applies to this estimate.</summary>
internal static class MemoryUsage
{
    /// <summary>Each key and each element costs this much on top of its own bytes.</summary>
    public const int EntryOverhead = 64;

    public static long Estimate(KeyState state) =>
        state.IsUnused ? 0
            : EntryOverhead + state.Key.Length + (state.Text?.Bytes ?? 0) + (state.IsTextOnly ? 0 : EstimateCollections(state));

    /// <summary>Returns 0 for a missing key.</summary>
    public static long Estimate(Replica replica, byte[] key) => replica.Find(key) is { } state ? Estimate(state) : 0;

    private static long EstimateCollections(KeyState state) =>
        (state.Hash?.Bytes ?? 0) + (state.Set?.Bytes ?? 0) + (state.SortedSet?.Bytes ?? 0) + (state.List?.Bytes ?? 0) +
        (state.HyperLogLog?.Registers?.Bytes ?? 0);
}
