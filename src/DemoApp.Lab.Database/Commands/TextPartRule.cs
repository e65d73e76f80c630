using System.Globalization;
using System.Text;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.Codecs;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.ActiveActive.Views;

namespace DemoApp.Lab.Database.Commands;

/// <summary>
/// APPEND, SETRANGE and SETBIT. A long text is changed in the state and the node told the result: to ask the node for all of it afterwards
/// would take several copies more. So is every SETRANGE and SETBIT. At SETRANGE, Garnet 2.2.8 leaves bytes of an earlier value in the gap
/// before the offset, and makes a key even with nothing to write. At a SETBIT that lengthens the text, it forgets the expiry.
/// </summary>
/// <param name="derive">For short texts: the effects, by the text that the node has after it.</param>
internal sealed class TextPartRule(Action<WriteOutcome, Author> derive) : WriteRule
{
    /// <summary>As Redis: proto-max-bulk-len.</summary>
    private const long Longest = 512L << 20;

    /// <summary>Such a text is worth a thread of its own.</summary>
    private const long Long = 1 << 20;

    public override bool Grows => true;

    public override IReadOnlyList<byte[][]> After(byte[][] command) => [Args.Ask("GET", command[1])];

    /// <summary>What is longer than a text may be has an error of its own.</summary>
    public override long Adds(byte[][] command, Replica replica) =>
        LengthNow(command, replica) is var now && LengthOf(command, now) is { } length and <= Longest ? length - now : 0;

    public override bool Waits(byte[][] command, Replica replica) =>
        !command[0].Is("APPEND") || ValueSink.IsLarge(LengthOf(command, LengthNow(command, replica)) ?? 0);

    public override RespValue? Answer(byte[][] command, Author author)
    {
        if (Text(command, author) is not { } before || LengthOf(command, before.Length) is not { } length)
        {
            return null;
        }

        if (command is [_, _, _, []])
        {
            return Number(length);
        }

        if (length > Longest)
        {
            return new RespValue((byte)'-', "ERR string exceeds maximum allowed size (proto-max-bulk-len)"u8.ToArray(), null);
        }

        var text = new byte[length];
        var reply = Change(before, text, command);
        author.IsViewBehind = true;
        author.SetText(command[1], text, ExpiryWrite.Keep);
        author.IsViewBehind = false;
        return Number(reply);
    }

    public override LargeCommand? Beside(byte[][] command, Author author)
    {
        if (command is [_, _, _, []] || LengthOf(command, LengthNow(command, author.Replica)) is not (>= Long and <= Longest) ||
            Text(command, author) is not { } before || LengthOf(command, before.Length) is not { } length)
        {
            return null;
        }

        // The effect gets the array as it is now; it is filled in meanwhile.
        var text = new byte[length];
        return new(new GrownText(text), () =>
        {
            Change(before, text, command);
            return text;
        });
    }

    public override void Derive(WriteOutcome outcome, Author author) => derive(outcome, author);

    /// <summary>How long the text is after the command; null: the node has to say what is wrong with the words.</summary>
    private static long? LengthOf(byte[][] command, long before) => command switch
    {
        [_, _, var more] => before + more.Length,
        [var name, _, var at, [(byte)'0' or (byte)'1']] when name.Is("SETBIT") =>
            Offset(at) is { } bit and < 8 * Longest ? Math.Max(before, (bit / 8) + 1) : null,
        [var name, _, var at, var part] when name.Is("SETRANGE") =>
            Offset(at) is { } from ? Math.Max(before, part.Length == 0 ? 0 : from + part.Length) : null,
        _ => null,
    };

    private static long LengthNow(byte[][] command, Replica replica) => replica.Find(command[1])?.Text?.Bytes ?? 0;

    /// <summary>The text as the command finds it; null: the key holds something else.</summary>
    private static byte[]? Text(byte[][] command, Author author)
    {
        var state = author.Replica.Find(command[1]);
        return Visible.PartOf(state, author.Replica.Clock.Now) switch
        {
            Part.None => [],
            Part.Text => state!.Text!.Shown?.Content.Large ?? CellValue.Text(state.Text),
            _ => null,
        };
    }

    /// <summary>Writes the text as it is after the command.</summary>
    /// <returns>The number to answer.</returns>
    private static long Change(byte[] before, byte[] text, byte[][] command)
    {
        before.CopyTo(text, 0);
        if (!command[0].Is("SETBIT"))
        {
            command[^1].CopyTo(text, command.Length == 3 ? before.Length : (int)Offset(command[2])!.Value);
            return text.Length;
        }

        var bit = Offset(command[2])!.Value;
        ref var place = ref text[bit / 8];
        var mask = (byte)(0x80 >> (int)(bit % 8));
        var was = (place & mask) == 0 ? 0 : 1;
        place = (byte)(command[3] is [(byte)'1'] ? place | mask : place & ~mask);
        return was;
    }

    private static long? Offset(byte[] digits) =>
        long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var offset) ? offset : null;

    private static RespValue Number(long number) =>
        new((byte)':', Encoding.ASCII.GetBytes(number.ToString(CultureInfo.InvariantCulture)), null);
}

/// <summary>A long text that was changed beside the state, see <see cref="TextPartRule"/>; the node did the same by itself.</summary>
internal sealed class GrownText(byte[] text) : WriteRule
{
    public override bool ReadsReply => false;

    public override void Derive(WriteOutcome outcome, Author author) => author.SetText(outcome.Key, text, ExpiryWrite.Keep);
}
