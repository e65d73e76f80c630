using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive;

/// <summary>
/// Caches long strings that were overwritten or deleted, because a peer may have patched them concurrently. A string that a patch replaced
/// is kept as the inverse patch. The cache is in memory only: after a miss, the link sends the peer's full state.
/// </summary>
internal sealed class TextHistory
{
    private const long MaxBytes = 32 << 20;
    private const int VersionOverhead = 256;

    private readonly Dictionary<Dot, OldText> versions = [];
    private readonly Queue<Dot> oldestFirst = new();
    private long bytes;

    /// <summary>Lists the entries of a key that may be the base of a patch.</summary>
    public static Entry[] FindLongEntries(KeyState? state) => state is { Bytes: >= TextPatch.MinTextBytes }
        ? [.. Enumerable.Range(0, state.EntryCount).Select(state.EntryAt).Where(entry => entry.Content.Size >= TextPatch.MinTextBytes)]
        : [];

    /// <summary>Keeps an entry that an effect has removed from a key.</summary>
    public void Add(Entry removed, Effect by, KeyState? state)
    {
        var text = removed.Content.Shared!;
        var version = by.Patch is { } patch && patch.Base == removed.Dot && state?.Has(by.Dot) == true
            ? new OldText(by.Dot, null, patch.Invert(text, by.Dot))
            : new OldText(by.Dot, text, null);
        if (version.Bytes <= MaxBytes && versions.TryAdd(removed.Dot, version))
        {
            oldestFirst.Enqueue(removed.Dot);
            bytes += version.Bytes;
        }
    }

    /// <summary>Returns the string that an entry of the key holds or held, or null if it is unknown.</summary>
    public byte[]? Find(KeyState? state, Dot dot)
    {
        var chain = new List<TextPatch>();
        var text = FindWhole(state, dot, chain);
        chain.Reverse();
        return text is null || chain.Count == 0 ? text : TextPatch.Apply(text, [.. chain]);
    }

    /// <summary>Drops the oldest strings beyond the size limit, and those that no patch can refer to any more.</summary>
    /// <param name="isSettled">Returns true if all that peers wrote before they saw an effect has arrived.</param>
    public void Trim(Func<Dot, bool> isSettled)
    {
        while (oldestFirst.TryPeek(out var oldest) && (bytes > MaxBytes || isSettled(versions[oldest].RemovedBy)))
        {
            bytes -= versions[oldest].Bytes;
            versions.Remove(oldestFirst.Dequeue());
        }
    }

    /// <summary>Follows the inverse patches from an entry to a whole string, and adds them to the chain.</summary>
    private byte[]? FindWhole(KeyState? state, Dot dot, List<TextPatch> chain)
    {
        while (versions.TryGetValue(dot, out var version))
        {
            if (version.Inverse is not { } inverse)
            {
                return version.Whole;
            }

            chain.Add(inverse);
            dot = inverse.Base;
        }

        return state?.FindEntry(dot)?.Content.Shared;
    }

    private sealed record OldText(Dot RemovedBy, byte[]? Whole, TextPatch? Inverse)
    {
        public long Bytes => VersionOverhead + (Whole?.Length ?? Inverse!.Bytes);
    }
}
