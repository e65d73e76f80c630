using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.Resp;

namespace DemoApp.Lab.Database.Commands.Strings;

/// <summary>One GET, SET or INCRBY of the BITFIELD command.</summary>
/// <param name="Overflow">WRAP, SAT or FAIL.</param>
internal sealed record BitField(string Operation, bool IsSigned, int Width, long Offset, long Operand, string Overflow)
{
    public static RespValue Run(Keyspace db, byte[][] args, bool mayWrite)
    {
        var fields = Parse(args);
        var required = GetRequiredLength(fields);
        if (required > 0 && !mayWrite)
        {
            throw new CommandException("ERR BITFIELD_RO only supports the GET subcommand");
        }

        var before = db.GetBytes(args[1]) ?? [];
        var text = required == 0 ? before : TextPatch.Apply(before, new TextPatch(default, Math.Max(before.Length, (int)required), []));
        var reply = Reply.Array([.. fields.Select(field => field.Apply(text))]);
        if (!text.AsSpan().SequenceEqual(before))
        {
            var ranges = fields.Where(field => field.Operation is not "GET").Select(field => field.GetRange(text));
            db.Author.PatchText(args[1], before, text.Length, [.. ranges]);
        }

        return reply;
    }

    public static long GetGrowth(Keyspace db, byte[][] args) => GetRequiredLength(Parse(args)) - (db.GetBytes(args[1])?.Length ?? 0);

    private static long GetRequiredLength(List<BitField> fields) =>
        fields.Where(field => field.Operation is not "GET").Select(field => (field.Offset + field.Width + 7) / 8).DefaultIfEmpty().Max();

    private static List<BitField> Parse(byte[][] args)
    {
        var (fields, overflow) = (new List<BitField>(), "WRAP");
        for (var i = 2; i < args.Length; i++)
        {
            var operation = args[i].ToText().ToUpperInvariant();
            if (args.Length - i <= operation switch { "OVERFLOW" => 1, "GET" => 2, "SET" or "INCRBY" => 3, _ => int.MaxValue })
            {
                throw CommandException.Syntax();
            }

            if (operation is "OVERFLOW")
            {
                overflow = args[++i].IsAny("WRAP", "SAT", "FAIL")
                    ? args[i].ToText().ToUpperInvariant()
                    : throw new CommandException("ERR Invalid OVERFLOW type specified");
                continue;
            }

            var (isSigned, width) = ParseType(args[++i]);
            var offset = args[++i] is [(byte)'#', .. var index] ? BitCommands.ParseOffset(index) * width : BitCommands.ParseOffset(args[i]);
            fields.Add(offset < BitCommands.MaxBits
                ? new(operation, isSigned, width, offset, operation is "GET" ? 0 : args[++i].ToLong(), overflow)
                : throw new CommandException(BitCommands.InvalidOffset));
        }

        return fields;
    }

    private static (bool IsSigned, int Width) ParseType(byte[] type) =>
        type is [(byte)'i' or (byte)'u', .. var digits] && Args.TryParseLong(digits, out var width) &&
        width >= 1 && width <= (type[0] == 'i' ? 64 : 63)
            ? (type[0] == 'i', (int)width)
            : throw new CommandException(
                "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.");

    private RespValue Apply(byte[] text)
    {
        var bits = Int128.Zero;
        for (var i = 0; i < Width; i++)
        {
            bits = (bits << 1) | (BitCommands.IsSet(text, Offset + i) ? 1 : 0);
        }

        var (old, min) = (Wrap(bits), IsSigned ? -(Int128.One << (Width - 1)) : 0);
        if (Operation is "GET")
        {
            return Reply.Integer(old);
        }

        // Redis reads the operand of an unsigned SET as unsigned, so a negative one overflows upwards.
        var exact = Operation is "INCRBY" ? (Int128)old + Operand : IsSigned ? (Int128)Operand : (ulong)Operand;
        var saturated = Int128.Clamp(exact, min, min + (Int128.One << Width) - 1);
        if (exact != saturated && Overflow is "FAIL")
        {
            return Reply.Null;
        }

        var value = Wrap(Overflow is "SAT" ? saturated : exact);
        for (var i = 0; i < Width; i++)
        {
            var (index, mask) = ((Offset + i) / 8, 0x80 >> (int)((Offset + i) % 8));
            text[index] = (byte)(((value >> (Width - 1 - i)) & 1) == 1 ? text[index] | mask : text[index] & ~mask);
        }

        return Reply.Integer(Operation is "SET" ? old : value);
    }

    private TextRange GetRange(byte[] text) => new((int)(Offset / 8), text[(int)(Offset / 8)..(int)((Offset + Width + 7) / 8)]);

    private long Wrap(Int128 value) =>
        IsSigned ? (long)value << (64 - Width) >> (64 - Width) : (long)value << (64 - Width) >>> (64 - Width);
}
