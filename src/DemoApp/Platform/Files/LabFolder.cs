namespace DemoApp.Platform.Files;

/// <summary>The lab's data directory, where the application keeps its own files too.</summary>
internal static class LabFolder
{
    public const string Setting = "Lab:DataDirectory";
    private const string Usual = ".lab";

    /// <param name="root">What a relative directory is relative to.</param>
    public static string Of(IConfiguration configuration, string root) =>
        Path.GetFullPath(configuration[Setting] is { Length: > 0 } named ? named : Usual, root);

    /// <summary>Whether another DemoApp runs with it: that one holds its file <c>lock</c>.</summary>
    public static bool IsInUse(string folder)
    {
        try
        {
            using var free = new FileStream(Path.Combine(folder, "lock"), FileMode.Open, FileAccess.Read, FileShare.Read);
            return false;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return e is IOException and not (FileNotFoundException or DirectoryNotFoundException or PathTooLongException);
        }
    }
}
