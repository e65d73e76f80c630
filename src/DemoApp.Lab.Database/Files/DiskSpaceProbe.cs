namespace DemoApp.Lab.Database.Files;

/// <summary>Tests a disk by writing to it, because only a write reveals quotas and read-only mounts.</summary>
internal static class DiskSpaceProbe
{
    /// <summary>A disk with less free space counts as full, because it would fill up again at once.</summary>
    private const int MinFreeBytes = 1 << 20;

    public static bool HasSpace(string directory)
    {
        try
        {
            using var file = new FileStream(
                VolumeFiles.UnfinishedOf(Path.Combine(directory, "room")),
                FileMode.Create, FileAccess.Write, FileShare.Read, bufferSize: 0, FileOptions.DeleteOnClose);
            file.Write(new byte[MinFreeBytes]);
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
