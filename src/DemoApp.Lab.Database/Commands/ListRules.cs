using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.Commands;

/// <summary>
/// Lists. The node and the state have the same elements in the same order, so the command and its reply tell which of them it was about.
/// </summary>
internal static class ListRules
{
    public static IEnumerable<(string Name, WriteRule Rule)> All =>
    [
        ("LPUSH", Push(atFront: true)),
        ("RPUSH", Push(atFront: false)),
        ("LPUSHX", PushMore(atFront: true)),
        ("RPUSHX", PushMore(atFront: false)),
        ("LPOP", PopSome(atFront: true)),
        ("RPOP", PopSome(atFront: false)),
        ("LMPOP", new AskingRule((done, author) =>
        {
            if (done.Reply.Items is [{ Bytes: { } key }, var popped])
            {
                Pop(author, key, popped, Array.FindLastIndex(done.Command, word => word.IsAny("LEFT", "RIGHT")) is var at && done.Arg(at).Is("LEFT"));
            }
        })),
        ("LINSERT", new AskingRule(Insert) { Forbids = command => command[2].IsAny("BEFORE", "AFTER") ? null : "ERR syntax error" }),
        ("LSET", new AskingRule((done, author) => Set(author, done.Key, done.Arg(2).Long(), done.Arg(3)))),
        ("LREM", new AskingRule((done, author) => Remove(author, done.Key, done.Arg(2).Long(), done.Arg(3), done.Reply.Number()))),
        ("LTRIM", new AskingRule((done, author) => Trim(author, done.Key, done.Arg(2).Long(), done.Arg(3).Long()))),
        ("LMOVE", new AskingRule((done, author) => Move(done, author, done.Arg(3).Is("LEFT"), done.Arg(4).Is("LEFT")))),
        ("RPOPLPUSH", new AskingRule((done, author) => Move(done, author, fromFront: false, toFront: true))),
    ];

    private static AskingRule Push(bool atFront) =>
        new((done, author) => author.Push(done.Key, done.From(2), atFront)) { IgnoresReply = true };

    /// <summary>Only to a list that is there.</summary>
    private static AskingRule PushMore(bool atFront) => new((done, author) =>
    {
        if (done.Reply.Number() > 0)
        {
            author.Push(done.Key, done.From(2), atFront);
        }
    });

    private static AskingRule PopSome(bool atFront) => new((done, author) => Pop(author, done.Key, done.Reply, atFront))
    {
        // A count asks for an array. Garnet 2.2.8 gives none when it pops one element, or finds no list.
        Right = (command, reply) => command.Length == 3 && reply.Kind == (byte)'$' ? new((byte)'*', null, reply.IsNull ? null : [reply]) : null,
    };

    private static void Pop(Author author, byte[] key, RespValue popped, bool atFront)
    {
        var count = popped.Items?.Length ?? (popped.IsNull ? 0 : 1);
        if (count > 0)
        {
            author.TakeRange(key, atFront ? 0 : CountOf(author, key) - count, count);
        }
    }

    private static void Insert(WriteOutcome done, Author author)
    {
        if (done.Reply.Number() > 0 && IndexesOf(author, done.Key, done.Arg(3)).Cast<int?>().FirstOrDefault() is { } pivot)
        {
            author.Insert(done.Key, done.Arg(2).Is("BEFORE") ? pivot : pivot + 1, done.Arg(4));
        }
    }

    private static void Set(Author author, byte[] key, long index, byte[] value)
    {
        var order = author.Open(key)!.List!.Order!;
        author.Put(Part.List, key, [new CellWrite(order[(int)(index < 0 ? order.Count + index : index)], value)]);
    }

    /// <summary>A negative count is of the last ones.</summary>
    private static void Remove(Author author, byte[] key, long count, byte[] value, long removed)
    {
        if (removed > 0)
        {
            var indexes = IndexesOf(author, key, value).ToArray();
            var order = author.Open(key)!.List!.Order!;
            author.Take(Part.List, key, [.. (count < 0 ? indexes[^(int)removed..] : indexes[..(int)removed]).Select(index => order[index])]);
        }
    }

    private static void Trim(Author author, byte[] key, long first, long last)
    {
        var count = CountOf(author, key);
        var from = Math.Max(0, first < 0 ? count + first : first);
        var behind = Math.Min(count, (last < 0 ? count + last : last) + 1);
        if (from >= behind)
        {
            author.Delete(key);
            return;
        }

        if (behind < count)
        {
            author.TakeRange(key, (int)behind, (int)(count - behind));
        }

        if (from > 0)
        {
            author.TakeRange(key, 0, (int)from);
        }
    }

    private static void Move(WriteOutcome done, Author author, bool fromFront, bool toFront)
    {
        // The one element of a list that comes to its other end stays where it is.
        if (done.Reply.Bytes is { } value && !(CountOf(author, done.Key) == 1 && done.Key.AsSpan().SequenceEqual(done.Arg(2))))
        {
            Pop(author, done.Key, done.Reply, fromFront);
            author.Push(done.Arg(2), [value], toFront);
        }
    }

    private static int CountOf(Author author, byte[] key) => author.Replica.Find(key)?.List?.Count ?? 0;

    private static IEnumerable<int> IndexesOf(Author author, byte[] key, byte[] value) =>
        (author.Replica.Find(key)?.List is { } list ? AuthorLists.ValuesOf(list) : [])
            .Select((other, index) => (other, index)).Where(pair => pair.other.AsSpan().SequenceEqual(value)).Select(pair => pair.index);
}
