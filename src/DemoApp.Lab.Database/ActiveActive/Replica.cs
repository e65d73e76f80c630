using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive;

/// <summary>
/// The Active-Active state of one site: pure, without I/O. One thread at a time. Invariant: the state is a function of the set of effects
/// applied (and of what was forgotten, which nothing visible depends on).
/// </summary>
internal sealed class Replica
{
    private readonly TextHistory history = new();
    private KeyStore store = new();
    private EffectApplication application;
    private Peers peers;

    public Replica(ReplicaId self, StampClock clock)
    {
        Self = self;
        Clock = clock;
        application = new EffectApplication(store);
        peers = new Peers(store.Context);
    }

    public ReplicaId Self { get; }

    public StampClock Clock { get; }

    /// <summary>The effects applied. Not to be changed by others; clone it to keep it.</summary>
    public DotContext Context => store.Context;

    public KeyStore Store => store;

    public int KeyCount => store.Keys.Count;

    public KeyCounts Counts => store.Counts;

    /// <summary>About how many bytes the keys take; see <see cref="MemoryUsage"/>. For any thread.</summary>
    public long Used => store.Used;

    /// <summary>A peer's state that the newest snapshot on disk may contain already, and this replica not yet.</summary>
    public Snapshot? Merging { get; set; }

    /// <summary>Is called after each change of a key.</summary>
    public Action<KeyState>? Written
    {
        set => store.Written = value;
    }

    /// <summary>Applies an effect of any replica, in any order; false when it was known already.</summary>
    /// <exception cref="MissingBaseException">The effect has a patch of an unknown string. Nothing was changed.</exception>
    public bool Apply(Effect effect)
    {
        if (effect.Patch is not null && store.Context.Contains(effect.Dot))
        {
            return false;
        }

        var whole = Expand(effect);
        if (!store.Context.Add(effect.Dot))
        {
            return false;
        }

        var mayRemoveText = !peers.IsEmpty && (effect.Removal is not null || effect is { Part: Part.Text, Cells: [{ Removed: not [] }] });
        var before = mayRemoveText ? TextHistory.FindLongEntries(Find(effect.Key)) : [];
        Clock.Observe(effect.Time);
        application.Apply(whole);
        foreach (var entry in before)
        {
            var state = Find(effect.Key);
            if (state?.Has(entry.Dot) != true)
            {
                history.Add(entry, effect, state);
            }
        }

        return true;
    }

    /// <summary>Replaces an effect's patch with the string that results from it.</summary>
    /// <exception cref="MissingBaseException">The patched string is unknown.</exception>
    public Effect Expand(Effect effect)
    {
        if (effect.Patch is not { } patch)
        {
            return effect;
        }

        if (application.IsTextRemoved(effect.Key, effect.Dot))
        {
            return effect.WithText(null);
        }

        return effect.WithText(TextPatch.Apply(FindText(effect.Key, patch.Base) ?? throw new MissingBaseException(), patch));
    }

    /// <summary>Returns the string that an entry of the key holds or recently held, or null if it is unknown.</summary>
    public byte[]? FindText(byte[] key, Dot dot) => dot.IsNone ? [] : history.Find(Find(key), dot);

    /// <summary>Checks that no effect of a command or transaction will throw <see cref="MissingBaseException"/>.</summary>
    /// <param name="batch">New effects of one replica, in order.</param>
    public bool CanApply(Effect[] batch) => Array.TrueForAll(batch, effect =>
    {
        if (effect.Patch is not { Base: var from } || application.IsTextRemoved(effect.Key, effect.Dot))
        {
            return true;
        }

        var isInBatch = from.Replica == effect.Dot.Replica && from.Sequence >= batch[0].Dot.Sequence && !Context.Contains(from);
        return isInBatch ? !application.IsTextRemoved(effect.Key, from) : FindText(effect.Key, from) is not null;
    });

    /// <summary>Returns true if a replay of the files will find this entry, so that a patch of it may be logged.</summary>
    public bool IsStoredBase(byte[] key, Dot dot) =>
        dot.IsNone || (Find(key)?.Has(dot) == true && Merging?.HasRemovedText(key, dot) != true);

    /// <summary>Returns true if every peer gets this entry before the next own effect.</summary>
    public bool IsSharedBase(Dot dot) => dot.Replica == Self || peers.AllHave(dot);

    /// <summary>Limits the cache of overwritten strings. It must not be called between <see cref="CanApply"/> and its batch.</summary>
    public void TrimHistory() => history.Trim(static _ => false);

    /// <summary>Takes over all that the snapshot has and this replica has not, removals included.</summary>
    public void Merge(Snapshot snapshot)
    {
        Clock.Observe(snapshot.Time);
        new SnapshotMerge(store, snapshot).Run();
    }

    /// <summary>A copy of the state, independent of what follows.</summary>
    public Snapshot Save() => new()
    {
        Context = store.Context.Clone(),
        Time = Clock.Last,
        Keys = store.Keys.Clone(),
        Pending = store.Pending.Clone(),
    };

    /// <summary>The state itself: to be used before the next change, to write it without a copy.</summary>
    public Snapshot Borrow() => new() { Context = store.Context, Time = Clock.Last, Keys = store.Keys, Pending = store.Pending };

    /// <summary>Brings <see cref="Counts"/> up to the clock's time.</summary>
    public void Expire() => store.Expire(Clock.Now);

    /// <summary>Lists the keys that have expired, and whose content waits for the peers' word before it is removed.</summary>
    public KeyState[] ExpiredKeys()
    {
        Expire();
        return [.. store.SuspectKeys.Where(state => state.IsExpired(Clock.Now))];
    }

    /// <summary>The keys that can be seen now.</summary>
    public IEnumerable<byte[]> VisibleKeys()
    {
        var now = Clock.Now;
        return store.Keys.Where(state => Visible.PartOf(state, now) != Part.None).Select(state => state.Key);
    }

    /// <summary>Any of them; null: there is none.</summary>
    public byte[]? RandomKey()
    {
        var now = Clock.Now;
        return store.Keys.From(Random.Shared.Next()).FirstOrDefault(state => Visible.PartOf(state, now) != Part.None)?.Key;
    }

    /// <summary>The other sites whose word is needed before anything is forgotten.</summary>
    public void SetPeers(IEnumerable<string> sites) => peers.Set(sites.Where(site => site != Self.Site));

    /// <summary>
    /// A peer tells what it has. A site that comes back as a new replica tells so to every peer, with an empty context, before it takes a
    /// snapshot from any; and of the replica it was, each peer has what it had received without a gap (links carry a log in its order).
    /// </summary>
    public void Learn(ReplicaId peer, DotContext seen) => peers.Learn(peer, seen, Clock.Now);

    /// <summary>Forgets what every peer has seen; ends keys whose time is over. Returns effects to log and send, as any other.</summary>
    public Effect[] Collect()
    {
        history.Trim(peers.IsSettled);
        var author = new Author(this);
        new Stability(store, peers, author).Collect(Clock.Now);
        return author.Take();
    }

    /// <summary>Goes back to an earlier state of the same replica. What peers have seen they must say again.</summary>
    public void Return(Replica earlier)
    {
        // The sequence numbers of the effects that are rolled back will name other strings.
        history.Trim(static _ => true);
        earlier.store.GoOnFrom(store);
        var sites = peers.Sites.ToArray();
        (store, application, peers) = (earlier.store, earlier.application, earlier.peers);
        peers.Set(sites);
    }

    /// <inheritdoc cref="KeyTable.Scan"/>
    internal ulong Scan(ulong cursor, int count, List<KeyState> found) => store.Keys.Scan(cursor, count, found);

    internal KeyState? Find(ReadOnlySpan<byte> key) => store.Find(key);
}

/// <summary>The whole state of a replica at one moment, for files, for a peer whose log was cut, for a new cluster.</summary>
internal sealed class Snapshot
{
    /// <summary>The effects that the state has seen; whatever is within and not in the state was removed.</summary>
    public required DotContext Context { get; init; }

    /// <summary>The latest time of the clock.</summary>
    public required ulong Time { get; init; }

    public required KeyTable Keys { get; init; }

    public required PendingRemovals Pending { get; init; }

    public bool HasRemovedText(byte[] key, Dot dot) => Context.Contains(dot)
        ? Keys.Find(key)?.Has(dot) != true
        : Pending.Covers(dot, key, Part.Text, []) || Keys.Find(key)?.Removed?.Contains(dot) == true;
}
