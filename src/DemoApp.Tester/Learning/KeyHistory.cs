using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>A write that took requests' ids out of a key, into which no later write has put them back.</summary>
/// <param name="Tokens">The ids that are gone, the oldest first.</param>
/// <param name="Added">The new ids that the key got in their place.</param>
internal sealed record Erasure(Exchange Write, KeyWrite Key, IReadOnlyList<long> Tokens, IReadOnlyList<long> Added)
{
    public bool IsTotal => Tokens.Count == Key.Before.Count;

    /// <summary>Whether the key only dropped its oldest ids to make room for new ones, as a list of limited length does.</summary>
    public bool IsRotation => !IsTotal && Tokens.Count <= Added.Count && Key.Before.Take(Tokens.Count).SequenceEqual(Tokens);
}

/// <summary>Finds out which keys gather ids, and which writes have erased some.</summary>
internal sealed class KeyHistory(IEnumerable<Exchange> exchanges)
{
    /// <summary>In the order in which <see cref="KeyContents"/> saw them.</summary>
    private readonly List<(Exchange Write, KeyWrite Key)> writes =
    [
        .. exchanges.Where(exchange => exchange is { WasApplied: true, KeyWrites: not [] })
            .OrderBy(exchange => exchange.EndedAt ?? TimeSpan.MaxValue)
            .SelectMany(exchange => exchange.KeyWrites.Select(key => (exchange, key))),
    ];

    /// <summary>Returns the patterns of the keys that got a new id beside an older one, and from which nothing was ever taken.</summary>
    public IEnumerable<string> FindCollectingKeys() => writes.Select(write => write.Key).GroupBy(key => key.Pattern)
        .Where(alike => alike.Any(key => key.Collects || key is { Effect: KeyEffect.Delete, Before.Count: > 1 }))
        .Where(alike => alike.All(key => key.Effect != KeyEffect.Take))
        .Select(alike => alike.Key);

    public IEnumerable<Erasure> FindErasures()
    {
        foreach (var (index, (write, key)) in writes.Index().Where(found => found.Item.Key.Erased is not []))
        {
            var later = writes.Skip(index + 1).Where(next => next.Key.KeyHash == key.KeyHash).ToList();
            long[] gone = [.. key.Erased.Except(later.SelectMany(next => next.Key.Stored))];
            if (gone is [])
            {
                continue;
            }
            // An application may also replace a list by deleting it, and filling it again.
            var refills = later.Where(next => key.Effect == KeyEffect.Delete && next.Write.SentAt - write.SentAt <= RequestPause.Aftermath);
            var added = key.ValueTokens.Concat(refills.SelectMany(next => next.Key.ValueTokens)).Except(key.Before);
            yield return new(write, key, gone, [.. added]);
        }
    }
}
