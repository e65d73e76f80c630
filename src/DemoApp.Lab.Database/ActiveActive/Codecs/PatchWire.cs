using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive.Codecs;

/// <summary>Encodes a <see cref="TextPatch"/>.</summary>
internal static class PatchWire
{
    public static void Write(WireWriter wire, TextPatch patch)
    {
        wire.Dots(patch.Base.IsNone ? [] : [patch.Base]);
        wire.Count(patch.Length);
        wire.Count(patch.Ranges.Length);
        foreach (var range in patch.Ranges)
        {
            wire.Count(range.Offset);
            wire.Value(Content.Of(range.Bytes));
        }
    }

    public static TextPatch Read(ref WireReader wire)
    {
        var from = wire.Dots().FirstOrDefault();
        var length = ReadOffset(ref wire);
        var ranges = new TextRange[wire.Count(2)];
        for (var i = 0; i < ranges.Length; i++)
        {
            ranges[i] = new TextRange(ReadOffset(ref wire), wire.Bytes());
        }

        return new TextPatch(from, length, ranges);
    }

    private static int ReadOffset(ref WireReader wire)
    {
        var offset = wire.Number();
        if (offset > RecordCodec.LongestPayload)
        {
            wire.Break();
            return 0;
        }

        return (int)offset;
    }
}
