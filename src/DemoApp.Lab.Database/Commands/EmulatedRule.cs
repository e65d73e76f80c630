using System.Globalization;
using System.Text;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.ActiveActive.Views;

namespace DemoApp.Lab.Database.Commands;

/// <summary>Implements a Redis command that Garnet lacks, directly on the replica.</summary>
internal abstract class EmulatedRule : StateRule
{
    protected const string SyntaxError = "ERR syntax error";
    protected const string WrongTypeError = "WRONGTYPE Operation against a key holding the wrong kind of value";

    public sealed override bool NodeKnows => false;

    protected static RespValue Number(long number) =>
        new((byte)':', Encoding.ASCII.GetBytes(number.ToString(CultureInfo.InvariantCulture)), null);

    protected static RespValue Bulk(byte[]? text) => new((byte)'$', text, null);

    /// <summary>Returns the key's string, or null for a missing key.</summary>
    /// <exception cref="WrongTypeException">The key holds another type.</exception>
    protected static byte[]? GetString(byte[] key, Author author) =>
        Seen(key, author) is not { } state ? null
        : state.IsLive(Part.Text) && Visible.PartOf(state, author.Replica.Clock.Now) == Part.Text ? CellValue.Text(state.Text!)
        : throw new WrongTypeException();
}

internal sealed class WrongTypeException : Exception;
