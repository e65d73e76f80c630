using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.Codecs;
using DemoApp.Lab.Database.Files;
using DemoApp.Lab.Database.Nodes;

namespace DemoApp.Lab.Database.Writing;

/// <summary>
/// The volumes of the nodes that run. Those in <see cref="Current"/> have every write that was answered. One whose disk is full falls behind
/// and catches up once there is room; while all are full, no write is taken. Used by the writer alone.
/// </summary>
internal sealed class LiveVolumes(Replica replica, DiskState disk, TimeProvider time)
{
    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(250);

    private readonly List<Volume> current = [];
    private readonly List<Volume> behind = [];
    private volatile string directory = "";
    private long looked;

    /// <summary>Empty only while the disks are full.</summary>
    public IReadOnlyList<Volume> Current => current;

    /// <summary>Of a volume that is up to date, or was the last to be. For any thread.</summary>
    public string Directory => directory;

    /// <summary>Of the log that is written to.</summary>
    public long LogBytes => current.Count > 0 ? current[0].LogBytes : 0;

    /// <summary>A node starts: nothing is answered without its volume any more, unless that has no room for what it missed.</summary>
    /// <param name="volume">The node's.</param>
    /// <param name="tail">Of the last record that is in the state.</param>
    public void Join(Volume volume, LogPosition tail)
    {
        if (!current.Contains(volume) && !behind.Contains(volume))
        {
            behind.Add(volume);
            CatchUp([volume], tail);
        }
    }

    /// <summary>A node ends.</summary>
    public void Leave(Volume volume, LogPosition tail)
    {
        current.Remove(volume);
        behind.Remove(volume);
        CatchUp(current.Count == 0 ? [.. behind] : [], tail);
    }

    /// <summary>Makes the volume the first, unless it is behind.</summary>
    public void Prefer(Volume volume)
    {
        if (current.Remove(volume))
        {
            current.Insert(0, volume);
            directory = volume.Directory;
        }
    }

    /// <param name="records">To be written.</param>
    /// <param name="tail">Of the last of them.</param>
    /// <param name="ahead">A value of theirs that is on the disks already.</param>
    /// <returns>Null: a volume has the records, whole. Else why none has, and then none holds a part of them.</returns>
    public Exception? Append(PieceBuffer records, LogPosition tail, ValueAhead? ahead)
    {
        var (failed, failure) = (default(List<Volume>), default(Exception));
        var pieces = records.HasValues ? records.Pieces : null;
        for (var i = current.Count - 1; i >= 0; i--)
        {
            try
            {
                if (ahead?.Take(current[i], records) is { } file)
                {
                    current[i].Append(file, pieces!, tail);
                }
                else
                {
                    current[i].Append(records.Span, tail, pieces);
                }
            }
            catch (Exception e) when (e is IOException or ObjectDisposedException or UnauthorizedAccessException)
            {
                (failed ??= []).Add(current[i]);
                failure = e;
            }
        }

        if (failed is null)
        {
            return current.Count > 0 ? null : new IOException("No space left on device");
        }

        // One disk may hold them all: what had room for this may have none for the next. And what was too much for all is missed by none.
        var isTaken = failed.Count < current.Count;
        var full = current.FindAll(volume => (isTaken && failed.Contains(volume)) || !DiskRoom.IsIn(volume.Directory));
        behind.AddRange(full);
        current.RemoveAll(full.Contains);
        looked = time.GetTimestamp();
        Tell(failure);
        return isTaken ? null : failure;
    }

    /// <summary>Looks now and then whether there is room again.</summary>
    public void Look(LogPosition tail)
    {
        if (behind.Count > 0 && time.GetElapsedTime(looked) >= BetweenLooks)
        {
            looked = time.GetTimestamp();
            CatchUp(behind.FindAll(volume => DiskRoom.IsIn(volume.Directory)), tail);
        }
    }

    /// <summary>The newest first: the others copy what they missed from it.</summary>
    private void CatchUp(List<Volume> volumes, LogPosition tail)
    {
        var failure = default(Exception);
        foreach (var volume in volumes.OrderByDescending(volume => volume.Tail))
        {
            try
            {
                Follower.CatchUp(volume, current.FirstOrDefault(), replica, tail);
                behind.Remove(volume);
                current.Add(volume);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                failure = e;
            }
        }

        Tell(failure);
    }

    private void Tell(Exception? failure)
    {
        directory = current.Count > 0 ? current[0].Directory : directory;
        disk.Update(current.Count, behind, failure);
    }
}
