using DemoApp.Lab.Database.ActiveActive;

namespace DemoApp.Lab.Database.Files;

/// <summary>
/// The disk of one node: snapshots and logs in a directory of its own. What <see cref="Append"/> has taken survives the end of the process
/// (it is with the operating system; nothing is flushed to the medium). One thread at a time.
/// </summary>
internal sealed class Volume : IDisposable
{
    /// <summary>The newest snapshot may turn out damaged: the one before it is kept, with all logs from there on.</summary>
    private const int KeptSnapshots = 2;

    private readonly LogFile log;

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

    /// <summary>Keeps a snapshot that was written, and forgets what older ones and their logs are not needed for any more.</summary>
    /// <param name="head">Of the snapshot.</param>
    /// <param name="needed">Logs from this index on are kept in any case: a peer has not seen them.</param>
    public void Keep(SnapshotFile head, long needed)
    {
        var file = VolumeFiles.Snapshot(Directory, head.Position.Index);
        File.Move(VolumeFiles.UnfinishedOf(file), file, overwrite: true);
        var kept = VolumeFiles.Snapshots(Directory).Take(KeptSnapshots).ToArray();
        var first = LogsAfter(Math.Min(kept[^1], needed)) is [var oldest, ..] ? VolumeFiles.IndexOf(oldest) : kept[^1];
        Forget(first, index => kept.Contains(index));
    }

    /// <summary>Begins anew with this state: what else was here is another history, or another replica's.</summary>
    /// <exception cref="IOException">The disk has no room for it; the volume is as it was.</exception>
    public void Reset(SnapshotFile head, Snapshot state)
    {
        SnapshotWriter.Write(head, state, [this]);
        log.Dispose();
        (Tail, Owner, IsWhole) = (head.Position, head.Self, true);
        Forget(long.MaxValue, _ => false);
        var file = VolumeFiles.Snapshot(Directory, head.Position.Index);
        File.Move(VolumeFiles.UnfinishedOf(file), file, overwrite: true);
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
        Forget(long.MaxValue, _ => false);
        (Tail, Owner, IsWhole) = (default, default, true);
    }

    /// <summary>The logs that hold the records behind an index, the oldest first; null when they do not reach back to it.</summary>
    public IReadOnlyList<string>? LogsAfter(long index)
    {
        var logs = VolumeFiles.Logs(Directory);
        var first = logs.LastOrDefault(l => l <= index, -1);
        return first < 0 ? null : [.. logs.Where(l => l >= first).Select(l => VolumeFiles.Log(Directory, l))];
    }

    public void Dispose() => log.Dispose();

    private void Forget(long before, Func<long, bool> keep)
    {
        foreach (var index in VolumeFiles.Logs(Directory).Where(index => index < before))
        {
            File.Delete(VolumeFiles.Log(Directory, index));
        }

        foreach (var index in VolumeFiles.Snapshots(Directory).Where(index => !keep(index)))
        {
            File.Delete(VolumeFiles.Snapshot(Directory, index));
        }
    }
}
