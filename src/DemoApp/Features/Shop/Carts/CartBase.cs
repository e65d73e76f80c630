using System.Buffers;
using System.Buffers.Text;
using System.Runtime.InteropServices;
using System.Text;
using StackExchange.Redis;

namespace DemoApp.Features.Shop.Carts;

/// <summary>
/// The changes of a cart that were compacted into one field: <c>base:{ms} = mug:2,orders:3,…,since:{ms},horizon:{ms},known:{base64}</c>.
/// It begins with the state of their <see cref="CartReplay"/>, and remembers the latest of them, to tell a change that is resent from a
/// change that arrives late.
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
        OrderCount = CartLines.FindNumber(Lines.Span, "orders") ?? 0;
        Digest = CartLines.FindNumber(Lines.Span, "digest") ?? 0;
        Since = CartLines.FindNumber(Lines.Span, "since") ?? 0;
        Cancellations = Encoding.UTF8.GetString(CartLines.Find(Lines.Span, "cancelled"u8)).Split('+', StringSplitOptions.RemoveEmptyEntries);
        var encoded = CartLines.Find(Lines.Span, "known"u8);
        known = new long[Base64.GetMaxDecodedFromUtf8Length(encoded.Length) / sizeof(long)];
        if (Base64.DecodeFromUtf8(encoded, MemoryMarshal.AsBytes(known.AsSpan()), out _, out _) != OperationStatus.Done)
        {
            known = [];
        }
        // A base of an earlier release remembers nothing.
        horizon = CartLines.FindNumber(Lines.Span, "horizon") ?? At + 1;
    }

    public long At { get; }

    public ReadOnlyMemory<byte> Lines { get; }

    public long OrderCount { get; }

    /// <inheritdoc cref="CartReplay.Digest"/>
    public long Digest { get; }

    /// <summary>The time of the cart's first change. It is 0 in a base of an earlier release.</summary>
    public long Since { get; } = long.MaxValue;

    /// <inheritdoc cref="CartLog.Cancellations"/>
    public string[] Cancellations { get; } = [];

    private ReadOnlySpan<long> Ids => known.AsSpan(0, known.Length / 2);

    private ReadOnlySpan<long> Times => known.AsSpan(Ids.Length, Ids.Length);

    public bool Remembers(long id) => Ids.Contains(id);

    public bool HasForgotten(long at) => at < horizon;

    public bool Covers(CartEntry entry) => HasForgotten(entry.At) || Remembers(entry.Id);

    /// <summary>Returns the field that replaces this base and the given changes.</summary>
    public HashEntry Add(IReadOnlyList<CartEntry> changes, string state, long since)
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
        return new($"base:{at}", $"{state},since:{since},horizon:{newHorizon},known:{encoded}");
    }
}
