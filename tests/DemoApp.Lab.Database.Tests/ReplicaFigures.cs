using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.Tests.ActiveActive;

namespace DemoApp.Lab.Database.Tests;

/// <summary>What the tests of convergence and of forgetting compare.</summary>
internal static class ReplicaFigures
{
    extension(Replica replica)
    {
        /// <summary>How many keys, cells, runs and pending removals there are beyond what is visible.</summary>
        public int MetadataCount => Metadata.Count(replica.Store);

        /// <summary>A hash of all that is visible now. It is equal at two sites that agree.</summary>
        public ulong ContentDigest() => Digest.OfContent(replica.Store, replica.Clock.Now);

        /// <summary>A hash of the whole state, without what may be forgotten. It is equal at two sites with the same effects.</summary>
        public ulong StateDigest() => Digest.OfState(replica.Store);
    }
}

/// <summary>Counts what is kept beyond what can be seen.</summary>
internal static class Metadata
{
    private static readonly Part[] WithElements = [Part.Hash, Part.Set, Part.SortedSet, Part.List];

    public static int Count(KeyStore store) =>
        store.Pending.Count + store.SuspectCells.Count + store.SuspectKeys.Count + store.Keys.Sum(Count);

    private static int Count(KeyState state) =>
        1 + state.Expiry.Length + (state.Removed is null ? 0 : 1) + (state.HyperLogLog is null ? 0 : 1) + Count(state.Text) +
        WithElements.Sum(part => state.ElementsOf(part)?.Values.Sum(Count) ?? 0);

    private static int Count(Cell? cell) => cell is null ? 0 : 1 + cell.EntryCount + cell.Runs.Length;
}
