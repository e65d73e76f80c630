using System.Buffers;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>A buffer writer that accepts large values without copying them.</summary>
internal interface IValueSink : IBufferWriter<byte>
{
    /// <summary>Appends the array by reference. The caller must not change it afterwards.</summary>
    void Attach(byte[] value);
}

internal static class ValueSink
{
    /// <summary>From this size on, a separate segment is cheaper than a copy.</summary>
    public const int MinLargeBytes = 64 * 1024;

    public static bool IsLarge(byte[]? value) => value is { Length: >= MinLargeBytes };

    public static bool IsLarge(long length) => length >= MinLargeBytes;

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
