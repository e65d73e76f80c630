using DemoApp.Lab.Files;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.KubeApi.Store.Journals;

/// <summary>
/// The changes of a store on disk, a JSON line each, in order. A line is handed to the operating system before the change is told
/// to anyone: a process that is killed loses none. Lines that no longer matter are left out now and then, while writing goes on.
/// </summary>
internal sealed partial class Journal : IDisposable
{
    /// <summary>
    /// How many lines come between two rewrites, beside as many as the last one kept: so a write costs the same with many objects.
    /// </summary>
    private const int Slack = 20_000;

    /// <summary>The same in bytes, for large objects that change often.</summary>
    private const long SlackBytes = 16 << 20;

    /// <summary>What a rewrite leaves free on the disk for those who write meanwhile.</summary>
    private const int Spare = 4 << 20;

    private readonly Lock gate = new();
    private readonly string path;
    private readonly JournalFile file;
    private readonly JournalDisk disk;
    private readonly CancellationTokenSource stop = new();
    private int lines;
    private JournalSize rewriteAt;
    private Task rewriting = Task.CompletedTask;

    private Journal(string path, JournalContent content, JournalDisk disk)
    {
        (this.path, this.disk, file) = (path, disk, new(path, content.End));
        (lines, rewriteAt) = (content.Lines, RewriteAfter(content.LiveLines));
    }

    /// <summary>Opens a file for more, and makes it if there is none. Damaged lines are left out, and kept in a copy.</summary>
    /// <param name="entries">What is there, the oldest first.</param>
    /// <exception cref="IOException">The file cannot be read or written.</exception>
    public static Journal Open(string path, TimeProvider time, ILogger logger, out IReadOnlyList<JournalEntry> entries)
    {
        var content = JournalContent.Open(path);
        entries = JournalEntry.Read(path, content.LiveLines);
        var journal = new Journal(path, content, new(path, time, logger));
        if (content.Damaged > 0)
        {
            if (DamagedFile.Backup(path, time.GetUtcNow()) is not { } copy)
            {
                journal.rewriteAt = new(int.MaxValue, long.MaxValue);
                Log.DamagedAndLeft(logger, path, content.Damaged, content.Lines);
                return journal;
            }
            Log.Damaged(logger, path, content.Damaged, content.Lines, copy);
        }
        if (content.Damaged > 0 || !content.HasFormatHeader || content.Lines > 2 * entries.Count)
        {
            journal.Rewrite();
        }
        return journal;
    }

    /// <exception cref="ApiError">507: the disk does not take it, and the journal is as it was.</exception>
    public void Append(JournalEntry entry)
    {
        var line = entry.ToLine();
        lock (gate)
        {
            ObjectDisposedException.ThrowIf(stop.IsCancellationRequested, this);
            disk.Check();
            try
            {
                file.Append(line);
            }
            catch (Exception e) when (DiskProblems.IsDiskError(e))
            {
                throw disk.Refused(e);
            }
            lines++;
            if ((lines > rewriteAt.Lines || file.Length > rewriteAt.Bytes) && rewriting.IsCompleted)
            {
                rewriting = Task.Run(Rewrite);
            }
        }
    }

    public void Dispose()
    {
        stop.Cancel();
        rewriting.Wait();
        lock (gate)
        {
            file.Dispose();
        }
        stop.Dispose();
    }

    private static JournalSize RewriteAfter(IReadOnlyList<JournalLine> kept) =>
        new((2 * kept.Count) + Slack, (2 * kept.Sum(line => (long)line.Length)) + SlackBytes);

    /// <summary>Leaves out the lines that no longer matter. Writers wait only while the new file takes the old one's place.</summary>
    private void Rewrite()
    {
        long end;
        int counted;
        lock (gate)
        {
            // If it fails it is not tried again at once.
            (end, counted, rewriteAt) = (file.Length, lines, new(lines + Slack, file.Length + SlackBytes));
        }
        try
        {
            var kept = JournalContent.Read(path, end, stop.Token).LiveLines;
            if (DiskProblems.GetFreeBytes(Path.GetDirectoryName(path)!) < Spare + kept.Sum(line => (long)line.Length))
            {
                return;
            }
            using var copy = new JournalCopy(path);
            copy.Add(JournalFormat.Header);
            foreach (var line in kept)
            {
                stop.Token.ThrowIfCancellationRequested();
                copy.Add(line.Start, line.Length);
            }
            end = CatchUp(copy, end);
            copy.FlushToDisk();
            lock (gate)
            {
                CatchUp(copy, end);
                file.ReplaceBy(copy);
                (lines, rewriteAt) = (kept.Count + lines - counted, RewriteAfter(kept));
            }
        }
        catch (Exception e) when (DiskProblems.IsDiskError(e) || stop.IsCancellationRequested)
        {
            // The old one is whole.
        }
    }

    /// <summary>Copies what was written meanwhile.</summary>
    private long CatchUp(JournalCopy copy, long from)
    {
        long now;
        lock (gate)
        {
            now = file.Length;
        }
        copy.Add(from, now - from);
        return now;
    }

    private readonly record struct JournalSize(int Lines, long Bytes);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error,
            Message = "{File} was damaged: {Damaged} of its {Lines} lines could not be read, so some objects "
            + "may be missing or outdated. The damaged file was saved as {Copy}")]
        public static partial void Damaged(ILogger logger, string file, int damaged, int lines, string copy);

        [LoggerMessage(Level = LogLevel.Error,
            Message = "{File} is damaged: {Damaged} of its {Lines} lines cannot be read, so some objects "
            + "may be missing or outdated. It could not be copied, so it is left unchanged")]
        public static partial void DamagedAndLeft(ILogger logger, string file, int damaged, int lines);
    }
}
