using System.Collections.Frozen;
using DemoApp.Lab.Database.Commands.Catalog;

namespace DemoApp.Lab.Database.Commands;

/// <summary>
/// Keeps the keys of a command, a transaction or a script in one hash slot. Redis Enterprise demands that of an Active-Active database,
/// even of one with a single shard.
/// </summary>
internal sealed class SlotScope
{
    /// <summary>Ends each refusal. Redis' own words come first, because clients recognize them.</summary>
    public const string Advice = "To allow keys of several hash slots in this lab, start it with --Lab:TestdbSlots=any";

    private const int Slots = 16384;

    /// <summary>These are most commands, and their check costs one lookup.</summary>
    private static readonly FrozenSet<string> Unchecked = CommandCatalog.Commands
        .Where(command => command.KeySpecs is [] or [{ IsSingleKey: true }] || command.Name is "mget" or "exists" or "touch")
        .Select(command => command.Name.ToUpperInvariant())
        .ToFrozenSet();

    private byte[]? firstKey;

    /// <summary>Checks a command outside transactions and scripts, where three reads may cross slots.</summary>
    /// <inheritdoc cref="Add"/>
    public static string? Check(CommandInfo command, byte[][] args) => Unchecked.Contains(command.Name) ? null : new SlotScope().Add(args);

    /// <summary>Computes the CRC-16/XMODEM of the key, or of its hash tag: the text in its first braces, if there is any.</summary>
    public static int GetSlot(ReadOnlySpan<byte> key)
    {
        var open = key.IndexOf((byte)'{');
        var crc = 0;
        foreach (var next in open >= 0 && key[(open + 1)..].IndexOf((byte)'}') is > 0 and var length ? key.Slice(open + 1, length) : key)
        {
            crc ^= next << 8;
            for (var bit = 0; bit < 8; bit++)
            {
                crc = ((crc << 1) ^ ((crc & 0x8000) == 0 ? 0 : 0x1021)) & 0xFFFF;
            }
        }

        return crc % Slots;
    }

    /// <summary>Adds the keys of a command with a valid number of arguments.</summary>
    /// <returns>The error reply if a key is in another slot than the first; otherwise null.</returns>
    public string? Add(byte[][] args)
    {
        var specs = CommandCatalog.Find(args) is { HasKeys: true } command ? command.KeySpecs : [];
        foreach (var key in specs.SelectMany(spec => spec.FindKeys(args) ?? []))
        {
            if (GetSlot(key) != GetSlot(firstKey ??= key))
            {
                return $"CROSSSLOT Keys in request don't hash to the same slot (command='{args[0].ToText().ToUpperInvariant()}', "
                    + $"first-key='{firstKey.ToText()}', violating-key='{key.ToText()}'). {Advice}";
            }
        }

        return null;
    }
}
