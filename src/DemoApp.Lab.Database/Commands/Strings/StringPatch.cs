using DemoApp.Lab.Database.ActiveActive;

namespace DemoApp.Lab.Database.Commands.Strings;

/// <summary>The change that APPEND, SETRANGE or SETBIT makes: some bytes at an offset of the current string.</summary>
internal readonly record struct StringPatch(byte[] Before, int Offset, byte[] Bytes)
{
    /// <summary>Redis' proto-max-bulk-len.</summary>
    public const int MaxLength = 512 << 20;

    /// <summary>The length of the string after the change.</summary>
    public int Length => Math.Max(Before.Length, Offset + Bytes.Length);

    public static StringPatch Parse(Keyspace db, byte[][] args)
    {
        if (args[0].Is("SETBIT"))
        {
            var bit = BitCommands.ParseOffset(args[2]);
            var isOne = args[3] is [(byte)'1'] ||
                (args[3] is [(byte)'0'] ? false : throw new CommandException("ERR bit is not an integer or out of range"));
            var (bits, index, mask) = (db.GetBytes(args[1]) ?? [], (int)(bit / 8), 0x80 >> (int)(bit % 8));
            var old = index < bits.Length ? bits[index] : 0;
            return new(bits, index, [(byte)(isOne ? old | mask : old & ~mask)]);
        }

        long? offset = args.Length == 3
            ? null
            : args[2].ToLong() is >= 0 and var at ? at : throw new CommandException("ERR offset is out of range");
        var (before, bytes) = (db.GetBytes(args[1]) ?? [], args[^1]);
        offset = bytes.Length == 0 ? 0 : offset ?? before.Length;
        return offset > MaxLength - bytes.Length
            ? throw new CommandException("ERR string exceeds maximum allowed size (proto-max-bulk-len)")
            : new(before, (int)offset, bytes);
    }

    public static long GetGrowth(Keyspace db, byte[][] args)
    {
        var patch = Parse(db, args);
        return patch.Length - patch.Before.Length;
    }

    public void Write(Keyspace db, byte[] key) => db.Author.PatchText(key, Before, Length, [new(Offset, Bytes)]);
}
