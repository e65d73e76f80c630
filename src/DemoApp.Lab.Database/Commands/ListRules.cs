using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.Commands;

/// <summary>
/// Derives the effects of list commands. Garnet and the replica hold the same elements in the same order, so a command and its reply
/// identify the affected elements.
/// </summary>
internal static class ListRules
{
    public static IEnumerable<(string Name, WriteRule Rule)> All =>
    [
        ("LPUSH", Push(atFront: true)),
        ("RPUSH", Push(atFront: false)),
        ("LPUSHX", PushIfExists(atFront: true)),
        ("RPUSHX", PushIfExists(atFront: false)),
        ("LPOP", PopWithCount(atFront: true)),
        ("RPOP", PopWithCount(atFront: false)),
        ("LMPOP", new AskingRule((outcome, author) =>
        {
            if (outcome.Reply.Items is [{ Bytes: { } key }, var popped])
            {
                var side = Array.FindLastIndex(outcome.Command, word => word.IsAny("LEFT", "RIGHT"));
                Pop(author, key, popped, outcome.Arg(side).Is("LEFT"));
            }
        })),
        ("LINSERT", new AskingRule(Insert) { Forbids = command => command[2].IsAny("BEFORE", "AFTER") ? null : "ERR syntax error" }),
        ("LSET", new AskingRule((outcome, author) => Set(author, outcome.Key, outcome.Arg(2).Long(), outcome.Arg(3)))),
        ("LREM", new AskingRule((outcome, author) =>
            Remove(author, outcome.Key, outcome.Arg(2).Long(), outcome.Arg(3), outcome.Reply.Number()))),
        ("LTRIM", new AskingRule((outcome, author) => Trim(author, outcome.Key, outcome.Arg(2).Long(), outcome.Arg(3).Long()))),
        ("LMOVE", new AskingRule((outcome, author) => Move(outcome, author, outcome.Arg(3).Is("LEFT"), outcome.Arg(4).Is("LEFT")))),
        ("RPOPLPUSH", new AskingRule((outcome, author) => Move(outcome, author, fromFront: false, toFront: true))),
    ];

    private static AskingRule Push(bool atFront) =>
        new((outcome, author) => author.Push(outcome.Key, outcome.From(2), atFront)) { IgnoresReply = true };

    private static AskingRule PushIfExists(bool atFront) => new((outcome, author) =>
    {
        if (outcome.Reply.Number() > 0)
        {
            author.Push(outcome.Key, outcome.From(2), atFront);
        }
    });

    private static AskingRule PopWithCount(bool atFront) => new((outcome, author) => Pop(author, outcome.Key, outcome.Reply, atFront))
    {
        // With a count, Redis replies with an array. Garnet 2.2.8 does not when it pops one element or finds no list.
        Right = (command, reply) =>
            command.Length == 3 && reply.Kind == (byte)'$' ? new((byte)'*', null, reply.IsNull ? null : [reply]) : null,
    };

    private static void Pop(Author author, byte[] key, RespValue popped, bool atFront)
    {
        var count = popped.Items?.Length ?? (popped.IsNull ? 0 : 1);
        if (count > 0)
        {
            author.RemoveRange(key, atFront ? 0 : GetLength(author, key) - count, count);
        }
    }

    private static void Insert(WriteOutcome outcome, Author author)
    {
        if (outcome.Reply.Number() > 0 && FindIndexes(author, outcome.Key, outcome.Arg(3)).Cast<int?>().FirstOrDefault() is { } pivot)
        {
            author.Insert(outcome.Key, outcome.Arg(2).Is("BEFORE") ? pivot : pivot + 1, outcome.Arg(4));
        }
    }

    private static void Set(Author author, byte[] key, long index, byte[] value)
    {
        var order = author.Open(key)!.List!.Order!;
        author.Put(Part.List, key, [new CellWrite(order[(int)(index < 0 ? order.Count + index : index)], value)]);
    }

    /// <summary>Removes from the back if <paramref name="count"/> is negative.</summary>
    private static void Remove(Author author, byte[] key, long count, byte[] value, long removed)
    {
        if (removed > 0)
        {
            var indexes = FindIndexes(author, key, value).ToArray();
            var order = author.Open(key)!.List!.Order!;
            var chosen = count < 0 ? indexes[^(int)removed..] : indexes[..(int)removed];
            author.Take(Part.List, key, [.. chosen.Select(index => order[index])]);
        }
    }

    private static void Trim(Author author, byte[] key, long first, long last)
    {
        var count = GetLength(author, key);
        var from = Math.Max(0, first < 0 ? count + first : first);
        var end = Math.Min(count, (last < 0 ? count + last : last) + 1);
        if (from >= end)
        {
            author.Delete(key);
            return;
        }

        if (end < count)
        {
            author.RemoveRange(key, (int)end, (int)(count - end));
        }

        if (from > 0)
        {
            author.RemoveRange(key, 0, (int)from);
        }
    }

    private static void Move(WriteOutcome outcome, Author author, bool fromFront, bool toFront)
    {
        // Rotating a list of one element changes nothing.
        if (outcome.Reply.Bytes is { } value
            && !(GetLength(author, outcome.Key) == 1 && outcome.Key.AsSpan().SequenceEqual(outcome.Arg(2))))
        {
            Pop(author, outcome.Key, outcome.Reply, fromFront);
            author.Push(outcome.Arg(2), [value], toFront);
        }
    }

    private static int GetLength(Author author, byte[] key) => author.Replica.Find(key)?.List?.Count ?? 0;

    private static IEnumerable<int> FindIndexes(Author author, byte[] key, byte[] value) =>
        (author.Replica.Find(key)?.List is { } list ? AuthorLists.GetValues(list) : [])
            .Select((other, index) => (other, index)).Where(pair => pair.other.AsSpan().SequenceEqual(value)).Select(pair => pair.index);
}
