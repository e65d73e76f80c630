using System.Buffers;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>
/// Captures a replica's state, so that a snapshot can be written while the replica keeps changing. Writes are blocked during the capture,
/// so it picks the cheaper method: it encodes small keys at once, because a clone needs several objects per key, and clones large keys,
/// because a clone shares their values.
/// </summary>
internal sealed class FrozenState
{
    /// <summary>Up to this average size, a key takes less memory encoded than cloned.</summary>
    private const int MaxSmallKeyBytes = 256;

    private readonly SegmentedBuffer? encoded;
    private readonly Snapshot? clone;

    public FrozenState(Replica replica)
    {
        if (replica.Used <= Math.Min((long)replica.KeyCount * MaxSmallKeyBytes, Array.MaxLength / 8))
        {
            encoded = new SegmentedBuffer();
            encoded.Reserve((int)replica.Used);
            SnapshotCodec.Write(encoded, replica.Borrow());
        }
        else
        {
            clone = replica.Save();
        }
    }

    public void WriteTo(IBufferWriter<byte> to)
    {
        if (encoded is null)
        {
            SnapshotCodec.Write(to, clone!);
        }
        else
        {
            encoded.CopyTo(to);
        }
    }
}
