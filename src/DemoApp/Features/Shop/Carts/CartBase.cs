using System.Buffers.Text;
using System.Runtime.InteropServices;
using StackExchange.Redis;

namespace DemoApp.Features.Shop.Carts;

/// <summary>
/// The changes of a cart that were compacted into one field: <c>base:{ms} = mug:2,orders:3,horizon:{ms},known:{base64}</c>. It remembers
/// the latest of them, to tell a change that is resent from one that arrives late.
/// </summary>
internal sealed class CartBase
{
    public const int Remembered = 128;

    /// <summary>The ids of the remembered changes, and then their times in the same order.</summary>
    private readonly long[] known = [];

    /// <summary>Every change before this time counts as compacted, although it is not remembered.</summary>
    private readonly long horizon;

    /// <param name="entry">Null for a cart that was never compacted.</param>
    public CartBase(CartEntry? entry)
    {
        if (entry is null)
        {
            return;
        }
        (At, Lines) = (entry.At, entry.Lines);
        OrderCount = CartEntry.ParseNumber(CartLines.Find(Lines.Span, "orders"u8)) ?? 0;
        var encoded = CartLines.Find(Lines.Span, "known"u8);
        if (Base64.IsValid(encoded, out var length) && length > 0)
        {
            known = new long[length / sizeof(long)];
            Base64.DecodeFromUtf8(encoded, MemoryMarshal.AsBytes(known.AsSpan()), out _, out _);
        }
        // A base of an earlier release remembers nothing.
        horizon = CartEntry.ParseNumber(CartLines.Find(Lines.Span, "horizon"u8)) ?? At + 1;
    }

    public long At { get; }

    public ReadOnlyMemory<byte> Lines { get; }

    public long OrderCount { get; }

    private ReadOnlySpan<long> Ids => known.AsSpan(0, known.Length / 2);

    private ReadOnlySpan<long> Times => known.AsSpan(Ids.Length, Ids.Length);

    public bool Remembers(long id) => Ids.Contains(id);

    public bool Covers(CartEntry entry) => entry.At < horizon || Remembers(entry.Id);

    /// <summary>Returns the field that replaces this base and the given changes.</summary>
    public HashEntry Add(IReadOnlyList<CartEntry> changes, string lines, long orderCount)
    {
        long[] ids = [.. Ids, .. changes.Select(change => change.Id)];
        long[] times = [.. Times, .. changes.Select(change => change.At)];
        Array.Sort(times, ids);
        var forgotten = Math.Max(0, ids.Length - Remembered);
        var newHorizon = forgotten > 0 ? times[forgotten - 1] + 1 : horizon;
        long[] kept = [.. ids.AsSpan(forgotten), .. times.AsSpan(forgotten)];

        // Of several bases the latest counts, so the new one must be later than this one.
        var at = Math.Max(At + 1, times.LastOrDefault());
        var encoded = Convert.ToBase64String(MemoryMarshal.AsBytes(kept.AsSpan()));
        return new($"base:{at}", $"{lines},orders:{orderCount},horizon:{newHorizon},known:{encoded}");
    }
}
