using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>Encodes the registers of a HyperLogLog.</summary>
internal static class RegistersWire
{
    /// <summary>Since format 5, this byte may stand in place of the dense values. A list follows it.</summary>
    private static ReadOnlySpan<byte> SparseMark => [0];

    public static void Write(WireWriter wire, Registers? registers)
    {
        if (registers is { IsSparse: true })
        {
            wire.Bytes(SparseMark);
            WriteList(wire, [.. registers.NonZero()]);
        }
        else
        {
            wire.Bytes(registers?.ToDense());
        }
    }

    public static Registers? Read(ref WireReader wire)
    {
        var values = wire.Span();
        if (values.Length == Registers.Count)
        {
            return Registers.FromDense(values);
        }

        if (values.SequenceEqual(SparseMark))
        {
            var registers = new Registers();
            registers.Raise(ReadList(ref wire));
            return registers;
        }

        if (!values.IsEmpty)
        {
            wire.Break();
        }

        return null;
    }

    public static void WriteList(WireWriter wire, (ushort Index, byte Value)[] registers)
    {
        wire.Count(registers.Length);
        foreach (var (index, value) in registers)
        {
            wire.Number((ulong)index);
            wire.Byte(value);
        }
    }

    public static (ushort Index, byte Value)[] ReadList(ref WireReader wire)
    {
        var registers = new (ushort, byte)[wire.Count(2)];
        for (var i = 0; i < registers.Length; i++)
        {
            var index = wire.Number();
            registers[i] = ((ushort)index, wire.Byte());
            if (index >= Registers.Count)
            {
                wire.Break();
            }
        }

        return wire.IsBroken ? [] : registers;
    }
}
