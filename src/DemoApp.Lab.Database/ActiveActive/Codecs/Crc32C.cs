using System.Numerics;
using System.Runtime.InteropServices;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>The checksum of records and files, by the processor's own instruction where it has one.</summary>
internal static class Crc32C
{
    public static uint Of(ReadOnlySpan<byte> data) => Append(0, data);

    /// <summary>The checksum of two pieces one after the other.</summary>
    public static uint Append(uint first, ReadOnlySpan<byte> data)
    {
        var crc = ~first;
        while (data.Length >= sizeof(ulong))
        {
            crc = BitOperations.Crc32C(crc, MemoryMarshal.Read<ulong>(data));
            data = data[sizeof(ulong)..];
        }

        foreach (var b in data)
        {
            crc = BitOperations.Crc32C(crc, b);
        }

        return ~crc;
    }
}
