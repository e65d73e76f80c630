using DemoApp.Lab.Database.ActiveActive;

namespace DemoApp.Lab.Database.Commands;

/// <summary>Lists the Redis commands that Garnet lacks.</summary>
internal static class EmulatedRules
{
    public static IEnumerable<(string Name, WriteRule Rule)> All =>
    [
        ("TOUCH", new TouchRule()),
        ("COPY", new CopyRule()),
        ("RANDOMKEY", new RandomKeyRule()),
        ("SORT", new SortRule(isReadOnly: false)),
        ("SORT_RO", new SortRule(isReadOnly: true)),
        ("BITOP", new BitOpRule()),
    ];
}

/// <summary>Implements TOUCH. testdb evicts nothing, so the command only counts the existing keys.</summary>
internal sealed class TouchRule : EmulatedRule
{
    public override bool OnlyReads => true;

    protected override RespValue Execute(byte[][] command, Author author) =>
        Number(command.Skip(1).Count(key => Seen(key, author) is not null));
}

internal sealed class RandomKeyRule : EmulatedRule
{
    public override bool OnlyReads => true;

    protected override RespValue Execute(byte[][] command, Author author) => Bulk(author.Replica.RandomKey());
}
