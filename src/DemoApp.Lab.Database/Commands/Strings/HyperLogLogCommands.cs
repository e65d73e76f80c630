using System.Buffers.Binary;
using System.Numerics;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.Resp;

namespace DemoApp.Lab.Database.Commands.Strings;

/// <summary>
/// Implements PFADD, PFMERGE and PFCOUNT. The hash function and its use are part of the stored format: with others, a stored HyperLogLog
/// would count its elements again. The estimates have the same standard error as those of Redis, 0.81 %.
/// </summary>
internal static class HyperLogLogCommands
{
    private const int Count = Registers.Count;

    /// <summary>A register holds one more than the leading zeros of the 50 hash bits that do not select it.</summary>
    private const int MaxRank = 51;

    public static IEnumerable<CommandInfo> All =>
        [CommandInfo.Write("PFADD", -2, Add), CommandInfo.Write("PFMERGE", -2, Merge), CommandInfo.Read("PFCOUNT", -2, Estimate)];

    private static RespValue Estimate(Keyspace db, byte[][] args) => Reply.Integer(
        args.Length == 2 && db.TypeOf(args[1]) == Part.HyperLogLog && db.Find(args[1])!.HyperLogLog is { } state
            ? state.Estimate ??= Estimate(state.Registers!.ToDense())
            : Estimate(Union(db, args).ToDense()));

    private static RespValue Add(Keyspace db, byte[][] args)
    {
        var (before, raised) = (GetRegisters(db, args[1]), new List<(ushort, byte)>());
        foreach (var element in args.AsSpan(2))
        {
            var hash = Hash(element);
            var (index, rank) = ((ushort)(hash % Count), (byte)Math.Min(BitOperations.LeadingZeroCount(hash) + 1, MaxRank));
            if (rank > (before?[index] ?? 0))
            {
                raised.Add((index, rank));
            }
        }

        return Reply.Integer(Raise(db, args[1], before, raised));
    }

    /// <summary>Computes MurmurHash64A with the seed 0.</summary>
    private static ulong Hash(ReadOnlySpan<byte> element)
    {
        const ulong Multiplier = 0xC6A4A7935BD1E995;
        static ulong Fold(ulong value) => value ^ (value >> 47);

        var hash = (ulong)element.Length * Multiplier;
        for (; element.Length >= sizeof(ulong); element = element[sizeof(ulong)..])
        {
            hash = (hash ^ (Fold(BinaryPrimitives.ReadUInt64LittleEndian(element) * Multiplier) * Multiplier)) * Multiplier;
        }

        for (var i = 0; i < element.Length; i++)
        {
            hash ^= (ulong)element[i] << (8 * i);
        }

        return Fold(Fold(element.IsEmpty ? hash : hash * Multiplier) * Multiplier);
    }

    private static RespValue Merge(Keyspace db, byte[][] args)
    {
        var before = GetRegisters(db, args[1]);
        Raise(db, args[1], before, [.. Union(db, args).NonZero().Where(register => register.Value > (before?[register.Index] ?? 0))]);
        return Reply.Ok;
    }

    private static bool Raise(Keyspace db, byte[] key, Registers? before, List<(ushort, byte)> raised)
    {
        if (before is not null && raised.Count == 0)
        {
            return false;
        }

        // A string that SET has filled with the bytes of a HyperLogLog becomes one.
        var isString = db.TypeOf(key) == Part.Text;
        db.Author.Raise(key, isString ? [.. before!.NonZero(), .. raised] : [.. raised], ExpiryWrite.Keep, replaces: isString);
        return true;
    }

    private static Registers? GetRegisters(Keyspace db, byte[] key) => db.TypeOf(key) switch
    {
        Part.None => null,
        Part.HyperLogLog => db.Find(key)!.HyperLogLog!.Registers,
        _ => Registers.FromDense(HyperLogLogBytes.Read(db.GetString(key)) ?? throw new CommandException(
            "WRONGTYPE Key is not a valid HyperLogLog string value.")),
    };

    private static Registers Union(Keyspace db, byte[][] args)
    {
        var union = new Registers();
        foreach (var key in args.AsSpan(1))
        {
            union.UnionWith(GetRegisters(db, key) ?? new());
        }

        return union;
    }

    /// <summary>Uses Ertl's improved raw estimator. Its correction for saturated registers matters only beyond 2^60 elements.</summary>
    private static long Estimate(ReadOnlySpan<byte> registers)
    {
        var empty = registers.Count((byte)0);
        var sum = empty == Count ? double.PositiveInfinity : Count * Sigma((double)empty / Count);
        for (var (rank, seen) = (1, empty); seen < Count; rank++)
        {
            var count = registers.Count((byte)rank);
            (sum, seen) = (sum + Math.ScaleB(count, -rank), seen + count);
        }

        return (long)Math.Round(Count / (2 * Math.Log(2)) * Count / sum);
    }

    private static double Sigma(double share)
    {
        var sum = share;
        for (var (power, weight) = (share * share, 1.0); sum + (power * weight) != sum; (power, weight) = (power * power, weight * 2))
        {
            sum += power * weight;
        }

        return sum;
    }
}
