using System.Buffers;
using System.Buffers.Text;

namespace DemoApp.Lab.Database;

/// <summary>Writes commands.</summary>
internal static class RespWriter
{
    private const int LongestHeader = 24;

    public static void WriteArrayHeader(IBufferWriter<byte> to, int count) => WriteHeader(to, (byte)'*', count);

    public static void WriteBulk(IBufferWriter<byte> to, ReadOnlySpan<byte> value) =>
        to.Advance(PutBulk(to.GetSpan(LongestOf(value)), value));

    public static void WriteHeader(IBufferWriter<byte> to, byte kind, long number) =>
        to.Advance(PutHeader(to.GetSpan(LongestHeader), kind, number));

    public static void WriteCommand(IBufferWriter<byte> to, byte[][] args)
    {
        var most = LongestHeader;
        foreach (var arg in args)
        {
            most += LongestOf(arg);
        }

        var span = to.GetSpan(most);
        var at = PutHeader(span, (byte)'*', args.Length);
        foreach (var arg in args)
        {
            at += PutBulk(span[at..], arg);
        }

        to.Advance(at);
    }

    /// <param name="to">Gets the command.</param>
    /// <param name="count">How many words it has: two to four.</param>
    /// <param name="name">The first.</param>
    /// <param name="key">The second.</param>
    /// <param name="third">Left out of a shorter one.</param>
    /// <param name="fourth">Left out of a shorter one.</param>
    public static void WriteCommand(
        IBufferWriter<byte> to, int count, ReadOnlySpan<byte> name, ReadOnlySpan<byte> key, ReadOnlySpan<byte> third,
            ReadOnlySpan<byte> fourth)
    {
        var span = to.GetSpan(LongestHeader + LongestOf(name) + LongestOf(key) + LongestOf(third) + LongestOf(fourth));
        var at = PutHeader(span, (byte)'*', count);
        at += PutBulk(span[at..], name);
        at += PutBulk(span[at..], key);
        at += count > 2 ? PutBulk(span[at..], third) : 0;
        at += count > 3 ? PutBulk(span[at..], fourth) : 0;
        to.Advance(at);
    }

    public static void WriteError(IBufferWriter<byte> to, string line)
    {
        to.Write("-"u8);
        to.Write(System.Text.Encoding.UTF8.GetBytes(line));
        to.Write("\r\n"u8);
    }

    /// <summary>A reply as it was read, in the form of the protocol.</summary>
    public static void WriteValue(IBufferWriter<byte> to, RespValue value, int protocol)
    {
        if (value.Items is { } items)
        {
            WriteArrayHeader(to, items.Length);
            Array.ForEach(items, item => WriteValue(to, item, protocol));
        }
        else if (value.Bytes is null)
        {
            to.Write(protocol == 3 ? "_\r\n"u8 : value.Kind == (byte)'*' ? "*-1\r\n"u8 : "$-1\r\n"u8);
        }
        else if (value.Kind == (byte)'$' || (value.Kind == (byte)',' && protocol != 3))
        {
            WriteBulk(to, value.Bytes);
        }
        else
        {
            to.Write([value.Kind]);
            to.Write(value.Bytes);
            to.Write("\r\n"u8);
        }
    }

    private static int LongestOf(ReadOnlySpan<byte> bulk) => LongestHeader + bulk.Length + 2;

    private static int PutBulk(Span<byte> span, ReadOnlySpan<byte> value)
    {
        var at = PutHeader(span, (byte)'$', value.Length);
        value.CopyTo(span[at..]);
        "\r\n"u8.CopyTo(span[(at + value.Length)..]);
        return at + value.Length + 2;
    }

    private static int PutHeader(Span<byte> span, byte kind, long number)
    {
        span[0] = kind;
        Utf8Formatter.TryFormat(number, span[1..], out var digits);
        "\r\n"u8.CopyTo(span[(1 + digits)..]);
        return digits + 3;
    }
}
