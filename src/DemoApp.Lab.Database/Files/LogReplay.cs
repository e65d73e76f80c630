using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.Codecs;
using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.Files;

/// <summary>
/// Applies the records of one log to a replica. Consecutive patches of a string are collected and applied with one copy of it, because a
/// log can hold a million of them.
/// </summary>
internal sealed class LogReplay(Replica replica)
{
    /// <summary>Patches are held back for at most this many effects.</summary>
    private const int FlushInterval = 16 * 1024;

    private readonly Dictionary<byte[], List<Effect>> chains = new(ByteKeys.Instance);
    private int count;

    /// <summary>False if a record was unreadable, or a patch was skipped because its string is missing.</summary>
    public bool IsWhole { get; private set; } = true;

    public void Apply(ReadOnlySpan<byte> payload)
    {
        for (var at = 0; at < payload.Length;)
        {
            if (RecordCodec.TryRead(payload, ref at, out var record) is not RecordState.Whole ||
                EffectCodec.Read(record) is not { } effects)
            {
                IsWhole = false;
                return;
            }

            Array.ForEach(effects, Apply);
        }
    }

    /// <summary>Applies the patches that are held back. It must be called at the end.</summary>
    public void Flush()
    {
        foreach (var chain in chains.Values)
        {
            ApplyChain(chain);
        }

        chains.Clear();
    }

    private void Apply(Effect effect)
    {
        if (++count % FlushInterval == 0)
        {
            Flush();
        }

        if (chains.Count > 0 && chains.TryGetValue(effect.Key, out var chain))
        {
            if (Continues(effect, chain[^1]) && !replica.Context.Contains(effect.Dot))
            {
                chain.Add(effect);
                return;
            }

            chains.Remove(effect.Key);
            ApplyChain(chain);
        }

        if (effect.Patch is null)
        {
            replica.Apply(effect);
        }
        else if (!replica.Context.Contains(effect.Dot))
        {
            chains[effect.Key] = [effect];
        }
    }

    private static bool Continues(Effect effect, Effect last) =>
        effect.Patch is { } patch && patch.Base == last.Dot && patch.Length >= last.Patch!.Length &&
        effect.Cells[0].Removed.Contains(last.Dot);

    private void ApplyChain(List<Effect> chain)
    {
        if (replica.FindText(chain[0].Key, chain[0].Patch!.Base) is not { } before)
        {
            IsWhole = false;
            return;
        }

        // Each effect removes the entry of the one before it, so only the last string matters.
        var kept = before.AsSpan(0, Math.Min(before.Length, chain[0].Patch!.Length));
        var text = TextPatch.Apply(kept, [.. chain.Select(effect => effect.Patch!)]);
        chain.ForEach(effect => replica.Apply(effect.WithText(text)));
    }
}
