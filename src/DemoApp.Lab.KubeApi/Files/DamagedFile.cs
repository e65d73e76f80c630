using System.Globalization;

namespace DemoApp.Lab.Files;

/// <summary>Backs up a damaged file before the program rewrites it.</summary>
public static class DamagedFile
{
    /// <returns>The backup's path, or null if copying failed. The caller must then leave the file unchanged.</returns>
    public static string? Backup(string path, DateTimeOffset now)
    {
        var copy = path + now.ToString("'.damaged-'yyyyMMdd-HHmmss", CultureInfo.InvariantCulture);
        try
        {
            File.Copy(path, copy, overwrite: true);
            return copy;
        }
        catch (Exception e) when (DiskProblems.IsDiskError(e))
        {
            // A partial copy is useless and takes up disk space.
            File.Delete(copy);
            return null;
        }
    }
}
