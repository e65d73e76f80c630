namespace DemoApp.Lab.Database.ActiveActive.DataTypes;

/// <summary>About how many bytes a key takes at the node: what the memory limit counts.</summary>
internal static class Weight
{
    /// <summary>Of a key or an element, besides its own bytes.</summary>
    public const int Each = 64;

    public static long Of(KeyState state) =>
        state.IsEmpty ? 0 : Each + state.Key.Length + (state.Text?.Bytes ?? 0) + (state.IsTextOnly ? 0 : OfOthers(state));

    /// <summary>0 for a key that is not there.</summary>
    public static long Of(Replica replica, byte[] key) => replica.Find(key) is { } state ? Of(state) : 0;

    private static long OfOthers(KeyState state) =>
        (state.Hash?.Bytes ?? 0) + (state.Set?.Bytes ?? 0) + (state.SortedSet?.Bytes ?? 0) + (state.List?.Bytes ?? 0) +
        (state.HyperLogLog?.Registers?.Length ?? 0);
}
