using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.Commands.Keys;
using DemoApp.Lab.Database.Resp;

namespace DemoApp.Lab.Database.Commands.Strings;

/// <summary>Implements the commands for strings. A change to a part of a string counts as a write of all of it.</summary>
internal static class StringCommands
{
    public static IEnumerable<CommandInfo> All =>
    [
        CommandInfo.Write("SET", -3, Set),
        CommandInfo.Write("SETEX", 4, (db, args) => SetExpiring(db, args, unit: 1000)),
        CommandInfo.Write("PSETEX", 4, (db, args) => SetExpiring(db, args, unit: 1)),
        CommandInfo.Write("SETNX", 3, SetAllIfMissing),
        CommandInfo.Write("MSET", -3, SetAll),
        CommandInfo.Write("MSETNX", -3, SetAllIfMissing),
        CommandInfo.Write("GETSET", 3, (db, args) => Set(db, [.. args, "GET"u8.ToArray()])),
        CommandInfo.Removal("GETDEL", 2, GetAndDelete),
        CommandInfo.Removal("GETEX", -2, GetAndExpire),
        CommandInfo.Write("APPEND", 3, Patch) with { Growth = StringPatch.GetGrowth },
        CommandInfo.Write("SETRANGE", 4, Patch) with { Growth = StringPatch.GetGrowth },
        CommandInfo.Read("GET", 2, (db, args) => Reply.Bulk(db.GetString(args[1]))),
        CommandInfo.Read("MGET", -2, GetAll),
        CommandInfo.Read("STRLEN", 2, (db, args) => Reply.Integer(db.GetString(args[1])?.Length ?? 0)),
        CommandInfo.Read("GETRANGE", 4, GetRange),
        CommandInfo.Read("SUBSTR", 4, GetRange),
        CommandInfo.Read("LCS", -3, LcsCommand.Run),
    ];

    private static RespValue GetAll(Keyspace db, byte[][] args) =>
        Reply.Bulks(args.Skip(1).Select(key => db.TypeOf(key) is Part.Text or Part.HyperLogLog ? db.GetString(key) : null));

    private static RespValue GetRange(Keyspace db, byte[][] args)
    {
        var (first, last, text) = (args[2].ToLong(), args[3].ToLong(), db.GetBytes(args[1]) ?? []);
        // Unlike the end of a list's range, an end before the string's start is moved to its first byte.
        var (start, count) = last < 0 && first < 0 && first > last
            ? (0, 0)
            : Args.ToRange(first, Math.Max(last, -text.Length), text.Length);
        return Reply.Bulk(text[start..(start + count)]);
    }

    private static RespValue Set(Keyspace db, byte[][] args)
    {
        var options = SetOptions.Parse(db, args, isSet: true);
        var old = options.Gets ? Reply.Bulk(db.GetString(args[1])) : null;
        if ((options.IfMissing || options.IfExists) && db.Find(args[1]) is null == options.IfExists)
        {
            return old ?? Reply.Null;
        }

        if (options.ExpireAt is { } past && past <= db.Now)
        {
            db.Author.Delete(args[1]);
        }
        else
        {
            db.Author.SetText(args[1], args[2], new ExpiryWrite(Keeps: options.HasTtlFlag, options.ExpireAt));
        }

        return old ?? Reply.Ok;
    }

    private static RespValue SetExpiring(Keyspace db, byte[][] args, int unit)
    {
        db.Author.SetText(
            args[1], args[3], ExpiryWrite.Until(ExpiryCommands.ParseTime(args[0], args[2], unit, db.Now, mustBePositive: true)));
        return Reply.Ok;
    }

    private static RespValue SetAll(Keyspace db, byte[][] args)
    {
        RequirePairs(args);
        for (var i = 1; i < args.Length; i += 2)
        {
            db.Author.SetText(args[i], args[i + 1], ExpiryWrite.Clear);
        }

        return Reply.Ok;
    }

    private static RespValue SetAllIfMissing(Keyspace db, byte[][] args)
    {
        RequirePairs(args);
        for (var i = 1; i < args.Length; i += 2)
        {
            if (db.Find(args[i]) is not null)
            {
                return Reply.Integer(0);
            }
        }

        SetAll(db, args);
        return Reply.Integer(1);
    }

    private static RespValue GetAndDelete(Keyspace db, byte[][] args)
    {
        var value = db.GetString(args[1]);
        db.Author.Delete(args[1]);
        return Reply.Bulk(value);
    }

    private static RespValue GetAndExpire(Keyspace db, byte[][] args)
    {
        var options = SetOptions.Parse(db, args, isSet: false);
        var value = db.GetString(args[1]);
        if (options.ExpireAt is { } at)
        {
            db.Author.ExpireAt(args[1], at);
        }
        else if (options.HasTtlFlag)
        {
            ExpiryCommands.Persist(db, args[1]);
        }

        return Reply.Bulk(value);
    }

    private static RespValue Patch(Keyspace db, byte[][] args)
    {
        var patch = StringPatch.Parse(db, args);
        if (patch.Bytes.Length > 0 || args[0].Is("APPEND"))
        {
            patch.Write(db, args[1]);
        }

        return Reply.Integer(patch.Length);
    }

    private static void RequirePairs(byte[][] args)
    {
        if (args.Length % 2 == 0)
        {
            throw CommandException.WrongArity(args[0].ToText());
        }
    }
}
