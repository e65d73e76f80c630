using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.Commands;

/// <summary>Commands that store a sorted set under a key: the result is read from the node and replaces what was seen there.</summary>
internal static class StoreRules
{
    public static IEnumerable<(string Name, WriteRule Rule)> All =>
    [
        ("ZRANGESTORE", Store(command => command[1])),
        ("ZUNIONSTORE", Store(command => command[1], StoreSizeEstimate.SumOfSources)),
        ("ZINTERSTORE", Store(command => command[1])),
        ("ZDIFFSTORE", Store(command => command[1])),
        ("GEOSEARCHSTORE", Store(command => command[1])),
        ("GEORADIUS", Store(Target)),
        ("GEORADIUSBYMEMBER", Store(Target)),
    ];

    private static AskingRule Store(Func<byte[][], byte[]?> target, Func<byte[][], Replica, long>? added = null) => new((done, author) =>
    {
        if (done.After is not [{ Items: { } scored }] || target(done.Command) is not { } key)
        {
            return;
        }

        // Members and scores by turns; RESP3 has them in pairs.
        var items = scored.SelectMany(item => item.Items ?? [item]).ToArray();
        var writes = new CellWrite[items.Length / 2];
        for (var i = 0; i < writes.Length; i++)
        {
            writes[i] = new CellWrite(items[2 * i].Bytes!, null, items[(2 * i) + 1].Bytes!.Double());
        }

        author.Replace(Part.SortedSet, key, writes, ExpiryWrite.Clear);
    })
    {
        Added = (command, replica) => target(command) is null ? 0 : (added ?? StoreSizeEstimate.LargestSource)(command, replica),

        // A search of places that finds none must not be stored by Garnet 2.2.8: it leaves a record behind that breaks every later KEYS.
        Searches = GeoSearch,
        IsOnState = command => GeoSearch(command) is not null,
        OnState = (command, author) =>
        {
            author.Delete(target(command)!);
            return new((byte)':', "0"u8.ToArray(), null);
        },
        Forbids = command => Args.WithoutEmpty(command, 3),
        AsksAfter = command => command.Length > 2 && target(command) is { } key
            ? Args.Ask("ZRANGE", key, "0"u8.ToArray(), "-1"u8.ToArray(), "WITHSCORES"u8.ToArray())
            : null,
    };

    /// <summary>The same search without storing; null for a command that stores no places.</summary>
    private static byte[][]? GeoSearch(byte[][] command)
    {
        if (command is [var name, _, _, ..] && name.Is("GEOSEARCHSTORE"))
        {
            return Args.Ask("GEOSEARCH", [.. command.Where((word, i) => i == 2 || (i > 2 && !word.Is("STOREDIST")))]);
        }

        return command[0].IsAny("GEORADIUS", "GEORADIUSBYMEMBER") && StoreOption(command) is { } at
            ? [[.. command[0], .. "_RO"u8], .. command[1..at], .. command[(at + 2)..]]
            : null;
    }

    /// <summary>Without STORE they only read.</summary>
    private static byte[]? Target(byte[][] command) => StoreOption(command) is { } at ? command[at + 1] : null;

    private static int? StoreOption(byte[][] command) =>
        Array.FindLastIndex(command[..^1], word => word.IsAny("STORE", "STOREDIST")) is var at and > 3 ? at : null;
}

/// <summary>Estimates an upper bound for the result that a command stores. Arguments that name no key count as 0.</summary>
internal static class StoreSizeEstimate
{
    /// <summary>Bounds a union.</summary>
    public static long SumOfSources(byte[][] command, Replica replica) =>
        command.Skip(2).Sum(argument => MemoryUsage.Estimate(replica, argument));

    /// <summary>Bounds a result that cannot outgrow its largest source, such as an intersection.</summary>
    public static long LargestSource(byte[][] command, Replica replica) =>
        command.Skip(1).Max(argument => MemoryUsage.Estimate(replica, argument));
}
