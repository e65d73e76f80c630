using System.Buffers;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>Takes large values as they are, without a copy.</summary>
internal interface IValueSink : IBufferWriter<byte>
{
    /// <summary>Adds the whole array. Nobody writes to it any more.</summary>
    void Attach(byte[] value);
}

internal static class ValueSink
{
    /// <summary>Values from here on are worth a piece of their own.</summary>
    public const int Large = 64 * 1024;

    public static bool IsLarge(byte[]? value) => value is { Length: >= Large };

    public static bool IsLarge(long length) => length >= Large;

    public static void WriteValue(this IBufferWriter<byte> to, byte[] value)
    {
        if (to is IValueSink sink)
        {
            sink.Attach(value);
        }
        else
        {
            to.Write(value);
        }
    }
}
