using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.Commands.Collections;
using DemoApp.Lab.Database.Resp;

namespace DemoApp.Lab.Database.Commands.SortedSets;

/// <summary>Implements the writes to one sorted set.</summary>
internal static class SortedSetCommands
{
    public static IEnumerable<CommandInfo> All =>
    [
        CommandInfo.Write("ZADD", -4, Add),
        CommandInfo.Write("ZINCRBY", 4, (db, args) => Increment(db, args[1], new(args[3], args[2].ToDouble()), default)),
        CommandInfo.Removal("ZREM", -3, (db, args) => Reply.Integer(Members.Remove(db, Part.SortedSet, args[1], args.AsSpan(2)))),
        CommandInfo.Removal("ZREMRANGEBYRANK", 4, (db, args) => RemoveRange(db, args, RangeKind.Rank)),
        CommandInfo.Removal("ZREMRANGEBYSCORE", 4, (db, args) => RemoveRange(db, args, RangeKind.Score)),
        CommandInfo.Removal("ZREMRANGEBYLEX", 4, (db, args) => RemoveRange(db, args, RangeKind.Lex)),
        CommandInfo.Store("ZRANGESTORE", -5, (db, args) => ScoredMembers.Store(
            db, args[1], RangeQuery.Parse(args.AsSpan(2), null, isStore: true).Run(db), db.Find(args[2], Part.SortedSet))),
        CommandInfo.Removal("ZPOPMIN", -2, (db, args) => Pop(db, args, isMin: true)),
        CommandInfo.Removal("ZPOPMAX", -2, (db, args) => Pop(db, args, isMin: false)),
        CommandInfo.Removal("ZMPOP", -4, (db, args) => PopMany(db, ParseMany(args.AsSpan(1)))),
        BlockingWait.Command(CommandInfo.Removal("BZPOPMIN", -3, (db, args) => PopFirst(db, args, isMin: true)), WaitForAny),
        BlockingWait.Command(CommandInfo.Removal("BZPOPMAX", -3, (db, args) => PopFirst(db, args, isMin: false)), WaitForAny),
        BlockingWait.Command(
            CommandInfo.Removal("BZMPOP", -5, (db, args) => PopMany(db, ParseMany(args.AsSpan(2)))),
            args => BlockingWait.Parse(ParseMany(args.AsSpan(2)).Keys, Part.SortedSet, args[1])),
    ];

    public static RespValue Add(Keyspace db, byte[] key, ScoredMember[] members, AddOptions options)
    {
        var (set, version) = (db.Find(key, Part.SortedSet), db.Find(key)?.Version);
        var (writes, added, changed) = (new Dictionary<byte[], CellWrite>(members.Length, ByteKeys.Instance), 0, 0);
        foreach (var member in members)
        {
            var old = writes.TryGetValue(member.Member, out var earlier) ? earlier.Score : ScoredMembers.GetScore(set, member.Member);
            if (options.Allows(old, member.Score))
            {
                writes[member.Member] = member.ToWrite();
                added += old is null ? 1 : 0;
                changed += old != member.Score ? 1 : 0;
            }
        }

        if (writes.Count > 0)
        {
            db.Author.Put(Part.SortedSet, key, [.. writes.Values]);
            if (changed == 0)
            {
                // Unchanged members are written again, so that they outlive a concurrent removal. For WATCH, nothing has changed.
                db.Find(key)!.Version = version!.Value;
            }
        }

        return Reply.Integer(options.CountsChanged ? changed : added);
    }

    private static RespValue Add(Keyspace db, byte[][] args)
    {
        var options = AddOptions.Parse(args);
        var count = args.Length - options.End;
        var error = count == 0 || count % 2 != 0 ? "ERR syntax error" : options switch
        {
            { Nx: true, Xx: true } => "ERR XX and NX options at the same time are not compatible",
            { Gt: true, Lt: true } or { Nx: true, Gt: true } or { Nx: true, Lt: true } =>
                "ERR GT, LT, and/or NX options at the same time are not compatible",
            { Increments: true } when count > 2 => "ERR INCR option supports a single increment-element pair",
            _ => null,
        };
        var members = error is null ? new ScoredMember[count / 2] : throw new CommandException(error);
        for (var i = 0; i < members.Length; i++)
        {
            members[i] = new(args[options.End + (2 * i) + 1], args[options.End + (2 * i)].ToDouble());
        }

        return options.Increments ? Increment(db, args[1], members[0], options) : Add(db, args[1], members, options);
    }

    private static RespValue Increment(Keyspace db, byte[] key, ScoredMember increment, AddOptions options)
    {
        var old = ScoredMembers.GetScore(db.Find(key, Part.SortedSet), increment.Member);
        var score = old + increment.Score ?? increment.Score;
        if (double.IsNaN(score) && !options.Nx)
        {
            throw new CommandException("ERR resulting score is not a number (NaN)");
        }

        if (!options.Allows(old, score))
        {
            return Reply.Null;
        }

        db.Author.AddToScore(key, increment.Member, increment.Score);
        return Reply.Score(score);
    }

    private static RespValue RemoveRange(Keyspace db, byte[][] args, RangeKind kind) =>
        Reply.Integer(Remove(db, RangeQuery.Parse(args.AsSpan(1), kind)).Length);

    private static RespValue Pop(Keyspace db, byte[][] args, bool isMin)
    {
        var count = args.Length > 3 ? throw CommandException.Syntax() : args.Length == 3 ? args[2].ToCount() : 1;
        // Without a count, the pair is flat in RESP3 too.
        return Reply.Pairs(Take(db, args[1], count, isMin), args.Length == 3 ? db.Protocol : 2);
    }

    private static RespValue PopFirst(Keyspace db, byte[][] args, bool isMin) =>
        FindFirst(db, args[1..^1]) is { } key && Take(db, key, 1, isMin) is [var (member, score)]
            ? Reply.Array(Reply.Bulk(key), member, score)
            : Reply.NullArray;

    private static RespValue PopMany(Keyspace db, MultiPop pop) => FindFirst(db, pop.Keys) is { } key
        ? Reply.Array(Reply.Bulk(key), Reply.Pairs(Take(db, key, pop.Count, pop.IsFirstSide), protocol: 3))
        : Reply.NullArray;

    private static (RespValue Member, RespValue Score)[] Take(Keyspace db, byte[] key, long count, bool isMin) =>
        Array.ConvertAll(Remove(db, RangeQuery.ByRank(key, 0, -1, isReversed: !isMin) with { Limit = count }), member => member.ToPair());

    private static ScoredMember[] Remove(Keyspace db, RangeQuery range)
    {
        var members = range.Run(db);
        Members.Remove(db, Part.SortedSet, range.Key, Array.ConvertAll(members, member => member.Member));
        return members;
    }

    private static BlockingWait WaitForAny(byte[][] args) => BlockingWait.Parse(args[1..^1], Part.SortedSet, args[^1]);

    private static MultiPop ParseMany(ReadOnlySpan<byte[]> args) => MultiPop.Parse(args, "MIN", "MAX");

    private static byte[]? FindFirst(Keyspace db, byte[][] keys) => Array.Find(keys, key => db.Find(key, Part.SortedSet) is not null);
}
