namespace DemoApp.Lab.Database.ActiveActive.DataTypes;

/// <summary>The registers of a HyperLogLog. While few are set, only those are stored.</summary>
internal sealed class Registers
{
    public const int Count = 16384;

    /// <summary>Up to this count, the list takes less memory than the array, even with its spare capacity.</summary>
    private const int MaxSparseCount = 2048;

    private const int SparseEntryBytes = 4;

    private static readonly Comparer<(ushort Index, byte Value)> ByIndex =
        Comparer<(ushort Index, byte Value)>.Create((one, other) => one.Index.CompareTo(other.Index));

    private List<(ushort Index, byte Value)> sparse = [];
    private byte[]? dense;

    public bool IsSparse => dense is null;

    /// <summary>The size that the memory limit counts.</summary>
    public int Bytes => dense?.Length ?? (sparse.Count * SparseEntryBytes);

    public byte this[ushort index]
    {
        get
        {
            if (dense is not null)
            {
                return dense[index];
            }

            var at = sparse.BinarySearch((index, 0), ByIndex);
            return at < 0 ? (byte)0 : sparse[at].Value;
        }
    }

    public static Registers FromDense(ReadOnlySpan<byte> values)
    {
        var registers = new Registers();
        for (var i = 0; i < values.Length; i++)
        {
            registers.Raise((ushort)i, values[i]);
        }

        return registers;
    }

    /// <summary>Lists the registers that are not zero, by ascending index.</summary>
    public IEnumerable<(ushort Index, byte Value)> NonZero() =>
        dense?.Select((value, index) => (Index: (ushort)index, Value: value)).Where(register => register.Value > 0) ?? sparse;

    /// <summary>Sets a register, unless it is higher already.</summary>
    public void Raise(ushort index, byte value)
    {
        if (value <= this[index])
        {
            return;
        }

        if (dense is not null)
        {
            dense[index] = value;
            return;
        }

        var at = sparse.BinarySearch((index, 0), ByIndex);
        if (at >= 0)
        {
            sparse[at] = (index, value);
        }
        else
        {
            sparse.Insert(~at, (index, value));
        }

        if (sparse.Count > MaxSparseCount)
        {
            dense = ToDense();
            sparse = [];
        }
    }

    public void Raise(IEnumerable<(ushort Index, byte Value)> registers)
    {
        foreach (var (index, value) in registers)
        {
            Raise(index, value);
        }
    }

    public void UnionWith(Registers other)
    {
        if (other.dense is not { } theirs)
        {
            Raise(other.sparse);
            return;
        }

        dense = ToDense();
        sparse = [];
        for (var i = 0; i < Count; i++)
        {
            dense[i] = Math.Max(dense[i], theirs[i]);
        }
    }

    /// <summary>Returns all values. The caller must not change the array.</summary>
    public byte[] ToDense()
    {
        if (dense is not null)
        {
            return dense;
        }

        var values = new byte[Count];
        foreach (var (index, value) in sparse)
        {
            values[index] = value;
        }

        return values;
    }

    public Registers Clone() => new() { sparse = [.. sparse], dense = (byte[]?)dense?.Clone() };
}
