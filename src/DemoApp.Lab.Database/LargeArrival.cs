using DemoApp.Lab.Database.Files;
using DemoApp.Lab.Database.Nodes;
using DemoApp.Lab.Database.Writing;

namespace DemoApp.Lab.Database;

/// <summary>
/// A peer's write of a large value. What can be done without the writer is done before: the value is on the disks, and in the form in which
/// the node takes it, when the writer comes to it.
/// </summary>
internal static class LargeArrival
{
    /// <summary>With less, the writer is done before another thread has begun.</summary>
    private const int Least = 1 << 20;

    /// <summary>More than comes before the value in its record, besides the key.</summary>
    private const int Head = 512;

    public static bool Is(OwnRecord record) => record.Effects is [{ Cells: [{ Content.Large: { Length: >= Least } }] }];

    /// <exception cref="IOException">No disk has room for it.</exception>
    public static async Task TakeAsync(OwnRecord record, Writer writer)
    {
        var effect = record.Effects![0];
        var value = effect.Cells[0].Content.Large!;
        var volumes = await writer.AskAsync(_ => writer.Volumes.Current.ToArray());
        var (ahead, block) = await Task.Run(() => (
            ValueAhead.Write(value, LogRecord.HeadLength + Head + effect.Key.Length, volumes),
            new ValueBlock(value, effect.Key.Length)));
        using (block)
        {
            await writer.AskAsync(primary => primary.Apply(record, writer.Records, ahead.Place, block), ahead);
        }
    }
}
