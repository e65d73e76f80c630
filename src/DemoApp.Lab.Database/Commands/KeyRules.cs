using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.ActiveActive.Views;

namespace DemoApp.Lab.Database.Commands;

/// <summary>Whole keys.</summary>
internal static class KeyRules
{
    public static IEnumerable<(string Name, WriteRule Rule)> All =>
    [
        ("DEL", new DeleteRule()),
        ("UNLINK", new DeleteRule()),
        ("RENAME", Renaming((done, author) => author.Rename(done.Key, done.Arg(2)))),
        ("RENAMENX", Renaming((done, author) =>
        {
            if (done.IsOne)
            {
                author.Rename(done.Key, done.Arg(2));
            }
        })),
    ];

    private static AskingRule Renaming(Action<WriteOutcome, Author> derive) => new(derive)
    {
        Forbids = command => command.Length > 3 ? Refusals.Of("RENAME with options") : null,
        IsOnState = command => command[0].Is("RENAMENX") || IsToItself(command),
        OnState = WithoutChange,
    };

    private static bool IsToItself(byte[][] command) => command is [_, var from, var to] && from.AsSpan().SequenceEqual(to);

    /// <summary>Garnet 2.2.8 does not look for the source if it is also the target, or if RENAMENX finds the target.</summary>
    private static RespValue? WithoutChange(byte[][] command, Author author)
    {
        if (Visible.PartOf(author.Replica.Find(command[1]), author.Replica.Clock.Now) == Part.None)
        {
            return new((byte)'-', "ERR no such key"u8.ToArray(), null);
        }

        return !IsToItself(command) ? null
            : command[0].Is("RENAME") ? new((byte)'+', "OK"u8.ToArray(), null) : new((byte)':', "0"u8.ToArray(), null);
    }
}
