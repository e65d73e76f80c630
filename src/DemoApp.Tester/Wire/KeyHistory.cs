using DemoApp.Tester.Requests;

namespace DemoApp.Tester.Wire;

/// <summary>The ids that one key has got, and for each the first later write that would explain its absence.</summary>
internal sealed class KeyHistory(DatabaseKey key, string pattern)
{
    private readonly Dictionary<long, Entry> entries = [];

    /// <summary>The entries that nothing has erased or excused, by their field. A write then costs no more than it touches.</summary>
    private readonly Dictionary<int, HashSet<Entry>> held = [];

    private Erasure? lastDeletion;
    private (Exchange Write, long Number)? lastScript, lastWrite;
    private TimeSpan? expiresAt, takenAt;
    private bool isSurelyWritten;
    private long count;

    /// <summary>Whether it knows nothing that a later id could depend on.</summary>
    public bool IsBlank => entries.Count == 0 && expiresAt is null && takenAt is null;

    /// <summary>Returns a write that gives another key this one's ids and expiry.</summary>
    public KeyWrite CopyTo(KeyWrite write, TimeSpan sentAt) => write with
    {
        ValueTokens = [.. held.Values.SelectMany(field => field).Select(entry => entry.Placement.Token)],
        TimeToLive = (expiresAt - sentAt) ?? TimeSpan.MaxValue,
    };

    /// <returns>The write, with the ids that it only writes back.</returns>
    public KeyWrite Apply(KeyWrite write, Exchange exchange)
    {
        Expire(exchange.EndedAt);
        var stored = write.Stored.Order().ToList();
        var kept = stored.FindAll(token => entries.GetValueOrDefault(token)?.IsHeld is true);
        count++;
        Remove(write, exchange, stored);
        // A write whose reply was lost may never have run, so it brings no id.
        foreach (var token in exchange.Succeeded ? stored : [])
        {
            Store(token, write, exchange);
        }
        isSurelyWritten |= !exchange.IsScript || exchange.KeyWrites.Count == 1;
        expiresAt = FindExpiry(write, exchange.SentAt);
        return write.Effect == KeyEffect.Replace && kept.Count < stored.Count ? write with { WrittenBack = kept } : write;
    }

    public IEnumerable<Placement> Read(TimeSpan now)
    {
        Expire(now);
        var removals = entries.Values.Where(entry => entry.Erasure is not null).GroupBy(entry => entry.Erasure!)
            .ToDictionary(erased => erased.Key, erased => erased.Key.Describe([.. erased]));
        return entries.Values.Select(entry => entry.Placement with
        {
            IsSurelyWritten = isSurelyWritten,
            Removal = entry.Erasure is { } erasure ? FindRemoval(entry, removals[erasure]) : FindRemoval(entry),
        });
    }

    public void Forget(long token)
    {
        if (entries.Remove(token, out var entry))
        {
            Release(entry);
        }
    }

    private void Remove(KeyWrite write, Exchange exchange, List<long> stored)
    {
        if (write.Effect == KeyEffect.Expire)
        {
            return;
        }
        lastWrite = (exchange, count);
        if (exchange.IsScript)
        {
            lastScript = lastWrite;
        }
        else if (write.Effect is KeyEffect.Replace or KeyEffect.Delete)
        {
            Erase(write, exchange, stored);
        }
        else if (write.Effect == KeyEffect.Take && exchange is not { Succeeded: true, IsEmpty: true })
        {
            takenAt = exchange.EndedAt;
            ExcuseHeld();
        }
    }

    private void Erase(KeyWrite write, Exchange exchange, List<long> stored)
    {
        var found = write.FieldHash is { } field ? held.GetValueOrDefault(field, []) : held.Values.SelectMany(ofField => ofField);
        var added = stored.FindAll(token => !entries.ContainsKey(token));
        var erasure = new Erasure(exchange, [.. found.OrderBy(entry => entry.Age)], added);
        foreach (var entry in erasure.Found.ExceptBy(stored, entry => entry.Placement.Token))
        {
            Release(entry);
            (entry.Erasure, entry.Script) = (erasure, FindScript(entry));
        }
        lastDeletion = write.Effect == KeyEffect.Delete ? erasure : null;
    }

    private void Store(long token, KeyWrite write, Exchange exchange)
    {
        if (!entries.TryGetValue(token, out var entry))
        {
            var placement = new Placement(token, key, pattern, exchange) { IsInName = write.KeyTokens.Contains(token) };
            entries[token] = entry = new(placement, (count, token));
            // An application may also replace a list by deleting it, and filling it again.
            if (exchange.SentAt - lastDeletion?.Write.SentAt <= RequestPause.Aftermath)
            {
                lastDeletion!.Added.Add(token);
            }
        }
        Release(entry);
        (entry.Erasure, entry.Script, entry.Field, entry.Number) = (null, null, write.FieldHash ?? 0, count);

        // The reply to a worker's pop may overtake the reply to the push.
        if (takenAt is null || takenAt < exchange.SentAt)
        {
            held.TryAdd(entry.Field, []);
            entry.IsHeld = held[entry.Field].Add(entry);
        }
    }

    private void Release(Entry entry)
    {
        held.GetValueOrDefault(entry.Field)?.Remove(entry);
        entry.IsHeld = false;
    }

    private void Expire(TimeSpan? now)
    {
        if (expiresAt <= now)
        {
            expiresAt = null;
            ExcuseHeld();
        }
    }

    private void ExcuseHeld()
    {
        foreach (var entry in held.Values.SelectMany(field => field))
        {
            entry.IsHeld = false;
        }
        held.Clear();
    }

    private TimeSpan? FindExpiry(KeyWrite write, TimeSpan sentAt)
    {
        if (write.Effect == KeyEffect.Delete || write.TimeToLive == TimeSpan.MaxValue)
        {
            return null;
        }
        return (sentAt + write.TimeToLive) ?? expiresAt;
    }

    /// <summary>The script that has stored an id counts too, because it may have put the id under another of its keys.</summary>
    private Exchange? FindScript(Entry entry) => lastScript?.Number >= entry.Number ? lastScript.Value.Write : null;

    /// <summary>After a script, nothing shows that the erasure has still found the id.</summary>
    private static Removal FindRemoval(Entry entry, Removal erasure) =>
        entry.Script is { } script && erasure != Removal.Excused ? Blame(RemovalKind.Script, script) : erasure;

    private Removal? FindRemoval(Entry entry)
    {
        if (!entry.IsHeld)
        {
            return Removal.Excused;
        }
        if (FindScript(entry) is { } script)
        {
            return Blame(RemovalKind.Script, script);
        }
        return lastWrite?.Number > entry.Number ? Blame(RemovalKind.Change, lastWrite.Value.Write) : null;
    }

    private static Removal Blame(RemovalKind kind, Exchange write) => write.IsWork ? new(kind, write) : Removal.Excused;

    /// <param name="age">Sorts the oldest first.</param>
    private sealed class Entry(Placement placement, (long Write, long Token) age)
    {
        public Placement Placement => placement;

        public (long Write, long Token) Age => age;

        /// <summary>Counts the key's writes up to the last one that has stored the id.</summary>
        public long Number { get; set; }

        public int Field { get; set; }

        public bool IsHeld { get; set; }

        public Erasure? Erasure { get; set; }

        /// <summary>The last script that had run on the key before <see cref="Erasure"/>.</summary>
        public Exchange? Script { get; set; }
    }

    /// <param name="found">What the key or its field held before the write, the oldest first.</param>
    /// <param name="added">The new ids that it got in their place.</param>
    private sealed class Erasure(Exchange write, List<Entry> found, List<long> added)
    {
        public Exchange Write => write;

        public List<Entry> Found => found;

        public List<long> Added => added;

        /// <param name="gone">The entries that no later write has put back.</param>
        public Removal Describe(HashSet<Entry> gone)
        {
            var isTotal = gone.Count == found.Count;
            var dropsOldest = !isTotal && gone.Count <= added.Count && gone.SetEquals(found.Take(gone.Count));
            if (dropsOldest || !write.IsWork)
            {
                return Removal.Excused;
            }
            return new(RemovalKind.Erasure, write) { Found = found.Count, IsTotal = isTotal, Added = [.. added] };
        }
    }
}
