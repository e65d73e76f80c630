namespace DemoApp.Platform.Files;

/// <summary>Writes a temporary file and renames it, so that readers never see a partial file and a full disk keeps the old one.</summary>
internal static class AtomicFile
{
    public const string TemporarySuffix = ".new";

    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <param name="secret">Whether only the owner may read the file.</param>
    public static void Write(string path, Action<Stream> write, bool secret = false)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        var temporary = path + TemporarySuffix;
        // A leftover file may be readable by others, and would keep its mode.
        File.Delete(temporary);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (secret && !OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OwnerOnly;
        }
        using (var file = new FileStream(temporary, options))
        {
            write(file);
        }
        File.Move(temporary, path, overwrite: true);
    }
}
