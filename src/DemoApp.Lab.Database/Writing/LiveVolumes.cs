using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.Codecs;
using DemoApp.Lab.Database.Files;

namespace DemoApp.Lab.Database.Writing;

/// <summary>
/// Writes to the volumes of all running nodes. Those in <see cref="Current"/> hold every acknowledged write. A volume on a full disk lags,
/// and catches up once there is space; while all lag, writes are refused. Only the writer uses this class.
/// </summary>
internal sealed class LiveVolumes(Replica replica, DiskState disk, TimeProvider time)
{
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromMilliseconds(250);

    private readonly List<Volume> current = [];
    private readonly List<Volume> lagging = [];
    private volatile string directory = "";
    private long lastProbeAt;

    /// <summary>The up-to-date volumes. The list is empty only while all disks are full.</summary>
    public IReadOnlyList<Volume> Current => current;

    /// <summary>The directory of an up-to-date volume, or of the last one that was. Any thread may read it.</summary>
    public string Directory => directory;

    /// <summary>The size of the log since the last snapshot.</summary>
    public long LogBytes => current.Count > 0 ? current[0].LogBytes : 0;

    /// <summary>Adds the volume of a starting node, and brings it up to date if its disk has space.</summary>
    /// <param name="tail">The position of the last record that the replica has applied.</param>
    public void Join(Volume volume, LogPosition tail)
    {
        if (!current.Contains(volume) && !lagging.Contains(volume))
        {
            lagging.Add(volume);
            CatchUp([volume], tail);
        }
    }

    /// <summary>Removes the volume of a stopped node.</summary>
    public void Leave(Volume volume, LogPosition tail)
    {
        current.Remove(volume);
        lagging.Remove(volume);
        CatchUp(current.Count == 0 ? [.. lagging] : [], tail);
    }

    /// <summary>Writes the replica's state to the up-to-date volumes that have missed a snapshot with a peer's state.</summary>
    public void ResetAllExcept(IReadOnlyList<Volume> written, LogPosition tail)
    {
        var missed = current.FindAll(volume => !written.Contains(volume));
        missed.ForEach(volume => volume.Disown());
        current.RemoveAll(missed.Contains);
        lagging.AddRange(missed);
        CatchUp(missed, tail);
    }

    /// <summary>Makes the volume the one that links read from, unless it lags.</summary>
    public void Prefer(Volume volume)
    {
        if (current.Remove(volume))
        {
            current.Insert(0, volume);
            directory = volume.Directory;
        }
    }

    /// <param name="tail">The position of the last record.</param>
    /// <param name="staged">A value of the records that is already on disk.</param>
    /// <returns>Null if at least one volume has the records. Otherwise the error; no volume then holds any part of them.</returns>
    public Exception? Append(SegmentedBuffer records, LogPosition tail, StagedValue? staged)
    {
        var (failed, failure) = (default(List<Volume>), default(Exception));
        var segments = records.HasAttachments ? records.Segments : null;
        for (var i = current.Count - 1; i >= 0; i--)
        {
            try
            {
                if (staged?.Take(current[i], records) is { } file)
                {
                    current[i].Append(file, segments!, tail);
                }
                else
                {
                    current[i].Append(records.Span, tail, segments);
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

        // Volumes may share a disk, so all are probed. A write that fitted nowhere is rolled back and leaves no volume lagging.
        var isWritten = failed.Count < current.Count;
        var full = current.FindAll(volume => (isWritten && failed.Contains(volume)) || !DiskSpaceProbe.HasSpace(volume.Directory));
        lagging.AddRange(full);
        current.RemoveAll(full.Contains);
        lastProbeAt = time.GetTimestamp();
        PublishState(failure);
        return isWritten ? null : failure;
    }

    /// <summary>Lets lagging volumes catch up if their disks have space again.</summary>
    public void ProbeIfDue(LogPosition tail)
    {
        if (lagging.Count > 0 && time.GetElapsedTime(lastProbeAt) >= ProbeInterval)
        {
            lastProbeAt = time.GetTimestamp();
            CatchUp(lagging.FindAll(volume => DiskSpaceProbe.HasSpace(volume.Directory)), tail);
        }
    }

    /// <summary>Starts with the newest volume, because the others copy their missing records from it.</summary>
    private void CatchUp(List<Volume> volumes, LogPosition tail)
    {
        var failure = default(Exception);
        foreach (var volume in volumes.OrderByDescending(volume => volume.Tail))
        {
            try
            {
                Follower.CatchUp(volume, current.FirstOrDefault(), replica, tail);
                lagging.Remove(volume);
                current.Add(volume);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                failure = e;
            }
        }

        PublishState(failure);
    }

    private void PublishState(Exception? failure)
    {
        directory = current.Count > 0 ? current[0].Directory : directory;
        disk.Update(current.Count, lagging, failure);
    }
}
