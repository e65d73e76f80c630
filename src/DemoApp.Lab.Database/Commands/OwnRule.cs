using System.Globalization;
using System.Text;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.ActiveActive.Views;

namespace DemoApp.Lab.Database.Commands;

/// <summary>A command of Redis that the node does not know: executed on the state.</summary>
internal abstract class OwnRule : StateRule
{
    protected const string Syntax = "ERR syntax error", WrongType = "WRONGTYPE Operation against a key holding the wrong kind of value";

    protected const string NoInteger = "ERR value is not an integer or out of range";

    public sealed override bool NodeKnows => false;

    protected static RespValue Number(long number) =>
        new((byte)':', Encoding.ASCII.GetBytes(number.ToString(CultureInfo.InvariantCulture)), null);

    protected static RespValue Bulk(byte[]? text) => new((byte)'$', text, null);

    /// <summary>The text of a key; null: it has none. Throws for a key of another type.</summary>
    /// <exception cref="WrongTypeException">The key holds no text.</exception>
    protected static byte[]? Text(byte[] key, Author author) =>
        Seen(key, author) is not { } state ? null
        : state.IsLive(Part.Text) && Visible.PartOf(state, author.Replica.Clock.Now) == Part.Text ? CellValue.Text(state.Text!)
        : throw new WrongTypeException();
}

internal sealed class WrongTypeException : Exception;
