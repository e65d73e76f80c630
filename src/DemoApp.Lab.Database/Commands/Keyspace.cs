using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.Commands.Strings;

namespace DemoApp.Lab.Database.Commands;

/// <summary>Gives commands the visible keys of the replica, with Redis' type checks. It needs the writer's lock.</summary>
internal sealed class Keyspace(Author author)
{
    /// <summary>Records the changes of a command.</summary>
    public Author Author => author;

    /// <summary>The time in milliseconds since 1970. It stands still during a command, a transaction or a script.</summary>
    public long Now => author.Replica.Clock.Now;

    /// <summary>The RESP version of the client: 2 or 3.</summary>
    public int Protocol { get; set; } = 2;

    public Part TypeOf(byte[] key) => Visible.PartOf(author.Replica.Find(key), Now);

    public KeyState? Find(byte[] key) => author.Replica.Find(key) is var state && Visible.PartOf(state, Now) != Part.None ? state : null;

    /// <exception cref="CommandException">The key holds another type.</exception>
    public Elements? Find(byte[] key, Part type)
    {
        var state = author.Replica.Find(key);
        var actual = Visible.PartOf(state, Now);
        return actual == Part.None ? null : actual == type ? state!.ElementsOf(type) : throw CommandException.WrongType();
    }

    /// <summary>Returns the key's string, which must not be changed, or null if the key is missing.</summary>
    /// <exception cref="CommandException">The key holds another type.</exception>
    public byte[]? GetString(byte[] key)
    {
        var state = author.Replica.Find(key);
        return Visible.PartOf(state, Now) switch
        {
            Part.None => null,
            Part.Text => CellValue.Text(state!.Text!),
            Part.HyperLogLog => HyperLogLogBytes.ToDense(state!.HyperLogLog!.Registers!.ToDense()),
            _ => throw CommandException.WrongType(),
        };
    }

    /// <summary>Is <see cref="GetString"/> for the commands that read or change a part of the string.</summary>
    /// <exception cref="CommandException">The key holds another type, or a HyperLogLog, whose bytes are not those of Redis.</exception>
    public byte[]? GetBytes(byte[] key) => TypeOf(key) == Part.HyperLogLog
        ? throw new CommandException(Refusals.Lab("Access to the bytes of a HyperLogLog"))
        : GetString(key);

    public long SizeOf(byte[] key) => MemoryUsage.Estimate(author.Replica, key);
}
