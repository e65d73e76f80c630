namespace DemoApp.Platform.Files;

/// <summary>Locates the lab's data directory, where the application keeps its own files too.</summary>
internal static class LabFolder
{
    public const string Setting = "Lab:DataDirectory";
    private const string Default = ".lab";

    /// <param name="root">The folder that a relative path starts from.</param>
    public static string Of(IConfiguration configuration, string root) =>
        Path.GetFullPath(configuration[Setting] is { Length: > 0 } named ? named : Default, root);

    /// <summary>Whether another DemoApp holds the folder's <c>lock</c> file.</summary>
    public static bool IsInUse(string folder)
    {
        try
        {
            using var free = new FileStream(Path.Combine(folder, "lock"), FileMode.Open, FileAccess.Read, FileShare.Read);
            return false;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // A locked file has no exception type of its own.
            var isBadPath = e is FileNotFoundException or DirectoryNotFoundException or PathTooLongException;
            return e is IOException && !isBadPath;
        }
    }
}
