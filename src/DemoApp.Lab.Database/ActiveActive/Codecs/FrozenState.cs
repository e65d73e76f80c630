using System.Buffers;
using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>
/// A replica's state at one moment, to be written as a snapshot while the replica goes on. Writes wait while it is taken, so it is taken the
/// cheaper way. Small keys are encoded at once: a clone has several objects for each, and takes much more memory. Larger ones are
/// cloned, which shares their values.
/// </summary>
internal sealed class FrozenState
{
    /// <summary>The average <see cref="Weight"/> up to which the bytes of a key take less memory than its clone.</summary>
    private const int SmallKey = 256;

    private readonly PieceBuffer? encoded;
    private readonly Snapshot? clone;

    public FrozenState(Replica replica)
    {
        if (replica.Used <= Math.Min((long)replica.KeyCount * SmallKey, Array.MaxLength / 8))
        {
            encoded = new PieceBuffer();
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
