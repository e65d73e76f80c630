using DemoApp.Lab.Database.ActiveActive;

namespace DemoApp.Lab.Database.Commands;

/// <summary>What the node lacks.</summary>
internal static class OwnRules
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

/// <summary>TOUCH: counts the keys that are there. Nothing is evicted, so there is no more to it.</summary>
internal sealed class TouchRule : OwnRule
{
    public override bool OnlyReads => true;

    protected override RespValue Execute(byte[][] command, Author author) => Number(command.Skip(1).Count(key => Seen(key, author) is not null));
}

internal sealed class RandomKeyRule : OwnRule
{
    public override bool OnlyReads => true;

    protected override RespValue Execute(byte[][] command, Author author) => Bulk(author.Replica.RandomKey());
}
