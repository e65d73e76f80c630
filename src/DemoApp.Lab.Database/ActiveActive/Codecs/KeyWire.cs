using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>The state of one key in a payload.</summary>
internal static class KeyWire
{
    /// <summary>The kinds of an entry's content.</summary>
    private const byte Score = 0, Bytes = 1, LegacyScore = 2;

    private static readonly Part[] WithElements = [Part.Hash, Part.Set, Part.SortedSet, Part.List];
    private static readonly VersionVector NothingRemoved = new();

    public static void Write(WireWriter wire, KeyState state)
    {
        wire.Bytes(state.Key);
        wire.Count(state.Expiry.Length);
        foreach (var entry in state.Expiry)
        {
            wire.Dot(entry.Dot);
            wire.Number(entry.At);
        }

        wire.Vector(state.Removed ?? NothingRemoved);
        if (state.Text is { } text)
        {
            wire.Byte((byte)Part.Text);
            Write(wire, text);
        }

        foreach (var part in WithElements)
        {
            if (state.ElementsOf(part) is { } elements)
            {
                wire.Byte((byte)part);
                wire.Count(elements.Count);
                foreach (var (element, cell) in elements.ReadOnlyCells)
                {
                    wire.Bytes(element);
                    Write(wire, cell);
                }
            }
        }

        if (state.HyperLogLog is { } registers)
        {
            wire.Byte((byte)Part.HyperLogLog);
            wire.Vector(registers.Deletions);
            wire.Vector(registers.Added);
            RegistersWire.Write(wire, registers.Registers);
            wire.Number(registers.Stamp.Time);
            wire.Dot(registers.Stamp.Replica.IsNone ? new Dot(ReplicaId.Of("-"), 1) : new Dot(registers.Stamp.Replica, 1));
        }

        wire.Byte((byte)Part.None);
    }

    /// <summary>Null when the payload holds no key that can be read.</summary>
    public static KeyState? Read(ReadOnlySpan<byte> payload)
    {
        var wire = new WireReader(payload, RecordKind.SnapshotKey);
        var state = new KeyState(wire.Bytes());
        var expiry = new ExpiryEntry[wire.Count(3)];
        for (var i = 0; i < expiry.Length; i++)
        {
            expiry[i] = new ExpiryEntry(wire.Dot(), wire.Signed());
        }

        state.Expiry = expiry;
        state.Removed = wire.Vector() is { Entries.Length: > 0 } removed ? removed : null;
        while (!wire.IsBroken)
        {
            var part = (Part)wire.Byte();
            switch (part)
            {
                case Part.None:
                    return wire.IsBroken || !wire.IsAtEnd ? null : state;
                case Part.Text:
                    ReadCell(ref wire, state.GetOrAdd(part, []));
                    break;
                case Part.Hash or Part.Set or Part.SortedSet or Part.List:
                    ReadElements(ref wire, state, part);
                    break;
                case Part.HyperLogLog:
                    state.HyperLogLog = ReadRegisters(ref wire);
                    break;
                default:
                    return null;
            }
        }

        return null;
    }

    private static void Write(WireWriter wire, Cell cell)
    {
        wire.Count(cell.EntryCount);
        for (var i = 0; i < cell.EntryCount; i++)
        {
            var entry = cell.EntryAt(i);
            wire.Dot(entry.Dot);
            wire.Number(entry.Time);
            wire.Byte(entry.Content.IsLegacyScore ? LegacyScore : entry.Content.IsScore ? Score : Bytes);
            if (entry.Content.IsScore)
            {
                wire.Fixed(BitConverter.DoubleToInt64Bits(entry.Content.Score));
            }
            else
            {
                wire.Value(entry.Content);
            }
        }

        wire.Count(cell.Runs.Length);
        foreach (ref readonly var run in cell.Runs)
        {
            CellWire.Write(wire, run.Key);
            wire.Number((ulong)run.Last);
            wire.Fixed(run.Bits);
            wire.Number(run.Time);
            CellWire.Write(wire, run.Base);
        }
    }

    private static Cell ReadCell(ref WireReader wire, Cell cell)
    {
        for (var left = wire.Count(4); left > 0; left--)
        {
            var dot = wire.Dot();
            var time = wire.Number();
            var kind = wire.Byte();
            var content = kind == Bytes ? Content.Copy(wire.Span()) : wire.Score(kind == LegacyScore);
            cell.Add(new Entry(dot, time, content));
        }

        for (var left = wire.Count(14); left > 0; left--)
        {
            ref var run = ref cell.RunOf(CellWire.ReadRun(ref wire));
            var last = (long)wire.Number();
            var bits = wire.Fixed();
            run.Raise(last, bits, wire.Number());
            run.Rebase(CellWire.ReadBase(ref wire));
        }

        return cell;
    }

    private static void ReadElements(ref WireReader wire, KeyState state, Part part)
    {
        for (var left = wire.Count(3); left > 0; left--)
        {
            var element = wire.Bytes();
            var cell = ReadCell(ref wire, new Cell());
            if (wire.IsBroken || cell.IsEmpty)
            {
                wire.Break();
                return;
            }

            state.Put(part, element, cell);
        }
    }

    private static HyperLogLogState ReadRegisters(ref WireReader wire)
    {
        var registers = new HyperLogLogState();
        var deletions = wire.Vector();
        var added = wire.Vector();
        var values = RegistersWire.Read(ref wire);
        var time = wire.Number();
        var replica = wire.Dot().Replica;
        registers.Restore(deletions, added, values, time == 0 ? default : new Stamp(time, replica));
        return registers;
    }
}
