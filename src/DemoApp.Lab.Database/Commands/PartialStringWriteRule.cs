using System.Globalization;
using System.Text;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.Codecs;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.ActiveActive.Views;

namespace DemoApp.Lab.Database.Commands;

/// <summary>
/// Handles APPEND, SETRANGE and SETBIT. A long string is changed in the replica and then written to Garnet, because reading it back from
/// Garnet would copy it several times. SETRANGE and SETBIT always take that path, to avoid bugs of Garnet 2.2.8: SETRANGE leaves stale
/// bytes in the gap before the offset and creates a key for an empty write, and a SETBIT that extends the string drops its expiry.
/// </summary>
/// <param name="derive">Derives the effects for a short string from Garnet's value after the command.</param>
internal sealed class PartialStringWriteRule(Action<WriteOutcome, Author> derive) : WriteRule
{
    /// <summary>Redis' proto-max-bulk-len.</summary>
    private const long MaxLength = 512L << 20;

    /// <summary>From this length on, the string is built on a background thread.</summary>
    private const long MinBackgroundLength = 1 << 20;

    public override bool Grows => true;

    public override IReadOnlyList<byte[][]> After(byte[][] command) => [Args.Ask("GET", command[1])];

    /// <summary>Returns 0 beyond <see cref="MaxLength"/>, so that the client gets the length error and not OOM.</summary>
    public override long Adds(byte[][] command, Replica replica) =>
        GetCurrentLength(command, replica) is var now && GetNewLength(command, now) is { } length and <= MaxLength ? length - now : 0;

    public override bool Waits(byte[][] command, Replica replica) =>
        !command[0].Is("APPEND") || ValueSink.IsLarge(GetNewLength(command, GetCurrentLength(command, replica)) ?? 0);

    public override RespValue? Answer(byte[][] command, Author author)
    {
        if (GetString(command, author) is not { } before || GetNewLength(command, before.Length) is not { } length)
        {
            return null;
        }

        if (command is [_, _, _, []])
        {
            return Number(length);
        }

        if (length > MaxLength)
        {
            return new RespValue((byte)'-', "ERR string exceeds maximum allowed size (proto-max-bulk-len)"u8.ToArray(), null);
        }

        var text = new byte[length];
        var reply = Apply(before, text, command);
        author.IsViewBehind = true;
        author.SetText(command[1], text, ExpiryWrite.Keep);
        author.IsViewBehind = false;
        return Number(reply);
    }

    public override LargeCommand? Beside(byte[][] command, Author author)
    {
        if (command is [_, _, _, []] ||
            GetNewLength(command, GetCurrentLength(command, author.Replica)) is not (>= MinBackgroundLength and <= MaxLength) ||
            GetString(command, author) is not { } before || GetNewLength(command, before.Length) is not { } length)
        {
            return null;
        }

        // The effect and the background thread share this array; the thread fills it.
        var text = new byte[length];
        return new(new PrecomputedStringRule(text), () =>
        {
            Apply(before, text, command);
            return text;
        });
    }

    public override void Derive(WriteOutcome outcome, Author author) => derive(outcome, author);

    /// <summary>Returns the length after the command, or null for invalid arguments, which Garnet then reports.</summary>
    private static long? GetNewLength(byte[][] command, long before) => command switch
    {
        [_, _, var more] => before + more.Length,
        [var name, _, var at, [(byte)'0' or (byte)'1']] when name.Is("SETBIT") =>
            ParseOffset(at) is { } bit and < 8 * MaxLength ? Math.Max(before, (bit / 8) + 1) : null,
        [var name, _, var at, var part] when name.Is("SETRANGE") =>
            ParseOffset(at) is { } from ? Math.Max(before, part.Length == 0 ? 0 : from + part.Length) : null,
        _ => null,
    };

    private static long GetCurrentLength(byte[][] command, Replica replica) => replica.Find(command[1])?.Text?.Bytes ?? 0;

    /// <summary>Returns the current string (empty for a missing key), or null if the key holds another type.</summary>
    private static byte[]? GetString(byte[][] command, Author author)
    {
        var state = author.Replica.Find(command[1]);
        return Visible.PartOf(state, author.Replica.Clock.Now) switch
        {
            Part.None => [],
            Part.Text => state!.Text!.Shown?.Content.Large ?? CellValue.Text(state.Text),
            _ => null,
        };
    }

    /// <summary>Fills <paramref name="text"/> with the string after the command.</summary>
    /// <returns>The command's integer reply.</returns>
    private static long Apply(byte[] before, byte[] text, byte[][] command)
    {
        before.CopyTo(text, 0);
        if (!command[0].Is("SETBIT"))
        {
            command[^1].CopyTo(text, command.Length == 3 ? before.Length : (int)ParseOffset(command[2])!.Value);
            return text.Length;
        }

        var bit = ParseOffset(command[2])!.Value;
        ref var target = ref text[bit / 8];
        var mask = (byte)(0x80 >> (int)(bit % 8));
        var was = (target & mask) == 0 ? 0 : 1;
        target = (byte)(command[3] is [(byte)'1'] ? target | mask : target & ~mask);
        return was;
    }

    private static long? ParseOffset(byte[] digits) =>
        long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var offset) ? offset : null;

    private static RespValue Number(long number) =>
        new((byte)':', Encoding.ASCII.GetBytes(number.ToString(CultureInfo.InvariantCulture)), null);
}

/// <summary>Records a long string that <see cref="PartialStringWriteRule"/> built in the background while Garnet ran the command.</summary>
internal sealed class PrecomputedStringRule(byte[] text) : WriteRule
{
    public override bool ReadsReply => false;

    public override void Derive(WriteOutcome outcome, Author author) => author.SetText(outcome.Key, text, ExpiryWrite.Keep);
}
