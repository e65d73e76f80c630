using DemoApp.Lab.Database.ActiveActive;

namespace DemoApp.Lab.Database.Files;

/// <summary>
/// The disk of one node: snapshots and logs in a directory of its own. What <see cref="Append"/> has taken survives the end of the process
/// (it is with the operating system; nothing is flushed to the medium). One thread at a time.
/// </summary>
internal sealed class Volume : IDisposable
{
    /// <summary>Serialises deletions, because <see cref="Prune"/> runs beside the writer.</summary>
    private readonly Lock deleting = new();
    private readonly LogFile log;
    private bool isDisposed;

    /// <exception cref="NewerFormatException">A newer program wrote a file; none is changed.</exception>
    public Volume(string directory)
    {
        System.IO.Directory.CreateDirectory(directory);
        Directory = directory;
        (Owner, Tail, IsWhole, var logIndex, var length) = VolumeState.Recover(directory);
        log = new LogFile(directory, logIndex, length);
        foreach (var unfinished in System.IO.Directory.EnumerateFiles(directory, VolumeFiles.UnfinishedOf("*")))
        {
            File.Delete(unfinished);
        }
    }

    public string Directory { get; }

    /// <summary>The replica whose own effects the newest log holds; none when there is no snapshot.</summary>
    public ReplicaId Owner { get; private set; }

    public LogPosition Tail { get; private set; }

    /// <summary>False: a file was missing or damaged when the volume was mounted.</summary>
    public bool IsWhole { get; private set; } = true;

    /// <inheritdoc cref="LogFile.Bytes"/>
    public long LogBytes => log.Bytes;

    public bool HasFiles => VolumeFiles.Any(Directory);

    public DateTimeOffset? LastSnapshot => VolumeFiles.Snapshots(Directory) is [var newest, ..]
        ? new DateTimeOffset(File.GetLastWriteTimeUtc(VolumeFiles.Snapshot(Directory, newest)), TimeSpan.Zero)
        : null;

    /// <summary>Adds sealed records: all of them, or none.</summary>
    /// <param name="records">In one piece.</param>
    /// <param name="tail">Of the last of them.</param>
    /// <param name="segments">The records instead, when they are in several pieces.</param>
    /// <exception cref="IOException">The disk does not take them.</exception>
    public void Append(ReadOnlySpan<byte> records, LogPosition tail, IReadOnlyList<ReadOnlyMemory<byte>>? segments = null)
    {
        log.Append(records, segments);
        Tail = tail;
    }

    /// <summary>Adds one record whose large value is on this disk already.</summary>
    /// <inheritdoc cref="LogFile.ContinueIn"/>
    public void Append(StagedFile staged, IReadOnlyList<ReadOnlyMemory<byte>> segments, LogPosition tail)
    {
        log.ContinueIn(staged, segments, Tail.Index);
        Tail = tail;
    }

    /// <summary>What follows goes to a new log, for a snapshot of what was up to now.</summary>
    public void BeginLog() => log.Begin(Tail.Index);

    /// <summary>Gives a completely written snapshot its final name.</summary>
    public void Keep(SnapshotFile head)
    {
        var file = VolumeFiles.Snapshot(Directory, head.Position.Index);
        SharedFile.Replace(VolumeFiles.UnfinishedOf(file), file);
    }

    /// <inheritdoc cref="Retention.Prune"/>
    public void Prune(long needed, long maxPeerLogBytes)
    {
        lock (deleting)
        {
            if (!isDisposed)
            {
                Retention.Prune(Directory, needed, maxPeerLogBytes);
            }
        }
    }

    /// <summary>Begins anew with this state: what else was here is another history, or another replica's.</summary>
    /// <exception cref="IOException">The disk has no room for it; the volume is as it was.</exception>
    public void Reset(SnapshotFile head, Snapshot state)
    {
        // Somebody may have deleted the folder of a running node.
        System.IO.Directory.CreateDirectory(Directory);
        SnapshotWriter.Write(head, state, [this]);
        log.Dispose();
        (Tail, Owner, IsWhole) = (head.Position, head.Self, true);
        DeleteFiles();
        Keep(head);
        BeginLog();
    }

    /// <summary>The next to read this volume goes on as another replica.</summary>
    public void Disown()
    {
        log.Dispose();
        Owner = default;
    }

    public void Wipe()
    {
        log.Dispose();
        DeleteFiles();
        (Tail, Owner, IsWhole) = (default, default, true);
    }

    /// <summary>The logs that hold the records behind an index, the oldest first; null when they do not reach back to it.</summary>
    public IReadOnlyList<string>? LogsAfter(long index)
    {
        var logs = VolumeFiles.Logs(Directory);
        var first = logs.LastOrDefault(l => l <= index, -1);
        return first < 0 ? null : [.. logs.Where(l => l >= first).Select(l => VolumeFiles.Log(Directory, l))];
    }

    public void Dispose()
    {
        lock (deleting)
        {
            isDisposed = true;
            log.Dispose();
        }
    }

    private void DeleteFiles()
    {
        lock (deleting)
        {
            foreach (var index in VolumeFiles.Logs(Directory))
            {
                SharedFile.Delete(VolumeFiles.Log(Directory, index));
            }

            foreach (var index in VolumeFiles.Snapshots(Directory))
            {
                SharedFile.Delete(VolumeFiles.Snapshot(Directory, index));
            }
        }
    }
}
