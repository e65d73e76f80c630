using System.Collections.Concurrent;
using System.Diagnostics;

namespace DemoApp.EndToEnd.Shop;

/// <summary>The promises of the shop.</summary>
internal enum Promise
{
    WritesHereAreInTheCart,
    SoldOnce,
    OrderIsForTheShownTotal,
    RepeatedKeyChangesNothing,
    EveryKeyExpires,
}

/// <summary>What everybody did and saw in one run, and the promises that were broken.</summary>
internal sealed class History(int seed)
{
    private readonly Stopwatch clock = Stopwatch.StartNew();
    private readonly ConcurrentQueue<(string Actor, string Line)> events = new();
    private readonly ConcurrentQueue<(string Actor, string Line)> violations = new();

    public bool IsValid => violations.IsEmpty;

    public int Count => events.Count;

    public void Add(string actor, string text) => events.Enqueue((actor, $"{clock.Elapsed.TotalSeconds,7:0.000} {actor}: {text}"));

    public void Check(bool holds, Promise promise, string actor, string seen)
    {
        if (!holds)
        {
            Add(actor, $"VIOLATES {promise}");
            violations.Enqueue((actor, $"seed {seed}, {promise}, {actor}: {seen}"));
        }
    }

    /// <summary>Lists each actor's first violation, and then the events of those actors and of the nemesis.</summary>
    public override string ToString()
    {
        var first = violations.DistinctBy(violation => violation.Actor).ToArray();
        var relevant = events.Where(entry => entry.Actor == Nemesis.Name || first.Any(violation => violation.Actor == entry.Actor));
        return string.Join('\n', first.Concat(relevant).Select(entry => entry.Line));
    }
}
