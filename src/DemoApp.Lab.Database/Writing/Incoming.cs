using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.Codecs;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.Files;

namespace DemoApp.Lab.Database.Writing;

/// <summary>What a link brings: into the state and into the log.</summary>
internal sealed class Incoming(Replica replica)
{
    private readonly EffectBatches batches = new();

    /// <summary>Applies a peer's record, and skips the effects that are already known.</summary>
    /// <returns>The number of new effects.</returns>
    /// <exception cref="MissingBaseException">A command or transaction cannot be applied. Those before it were.</exception>
    public int Apply(OutgoingRecord record, LogBuilder log)
    {
        try
        {
            return record.Effects is { } effects
                ? ApplyUnknown(effects, log, replica.Clock.Now)
                : ApplyAll(record.Payload.Span, log, replica.Clock.Now);
        }
        finally
        {
            batches.Clear();
        }
    }

    private int ApplyAll(ReadOnlySpan<byte> payload, LogBuilder log, long now)
    {
        var added = 0;
        for (var at = 0; at < payload.Length;)
        {
            var start = at;
            if (RecordCodec.TryRead(payload, ref at, out var record) is not RecordState.Whole || !batches.TryRead(record))
            {
                throw new InvalidDataException("A link delivered bytes that are not changes.");
            }

            var isLoggedAsItIs = true;
            foreach (var effect in batches.All)
            {
                isLoggedAsItIs &= effect.Patch is null && !replica.Context.Contains(effect.Dot);
            }

            if (!isLoggedAsItIs)
            {
                added += ApplyUnknown(log, now);
                continue;
            }

            for (var i = 0; i < batches.Count; i++)
            {
                Apply(batches[i]);
            }

            log.AddEncoded(LogRecordKind.Foreign, payload[start..at], batches.All.Length, now);
            added += batches.All.Length;
        }

        return added;
    }

    /// <summary>Encodes the effects again, because some are known already, or have a patch that may have to be expanded.</summary>
    private int ApplyUnknown(LogBuilder log, long now)
    {
        var added = 0;
        for (var i = 0; i < batches.Count; i++)
        {
            added += ApplyUnknown(batches[i].ToArray(), log, now);
        }

        return added;
    }

    private int ApplyUnknown(Effect[] batch, LogBuilder log, long now)
    {
        var unknown = Array.FindAll(batch, effect => !replica.Context.Contains(effect.Dot));
        if (!replica.CanApply(unknown))
        {
            throw new MissingBaseException();
        }

        foreach (ref var effect in unknown.AsSpan())
        {
            if (effect.Patch is { } patch && !replica.IsStoredBase(effect.Key, patch.Base))
            {
                var whole = replica.Expand(effect);
                effect = Rebase(whole);
                replica.Apply(whole);
            }
            else
            {
                replica.Apply(effect);
            }
        }

        log.Add(LogRecordKind.Foreign, unknown, now);
        return unknown.Length;
    }

    /// <summary>Describes a peer's string as a patch of the local one. After concurrent patches, they differ little.</summary>
    private Effect Rebase(Effect whole)
    {
        var change = whole.Cells[0];
        if (change.Content.Shared is { } text && replica.Find(whole.Key)?.Shown is { Content.Shared: { } stored } entry &&
            replica.IsStoredBase(whole.Key, entry.Dot) && TextPatch.Diff(entry.Dot, stored, text) is { } patch)
        {
            return whole with { Cells = [change with { Content = default, Patch = patch }] };
        }

        return whole;
    }

    private void Apply(ReadOnlySpan<Effect> batch)
    {
        foreach (var effect in batch)
        {
            replica.Apply(effect);
        }
    }
}
