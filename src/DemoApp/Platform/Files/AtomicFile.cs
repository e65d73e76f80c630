using System.Text;

namespace DemoApp.Platform.Files;

/// <summary>Writes a file beside its place and renames it: nobody reads half of it, and a full disk leaves the old one as it was.</summary>
internal static class AtomicFile
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <param name="secret">Readable by the owner alone.</param>
    public static void Write(string path, string text, bool secret = false) => Write(path, file => file.Write(Encoding.UTF8.GetBytes(text)), secret);

    /// <param name="write">Writes the content.</param>
    public static void Write(string path, Action<Stream> write, bool secret = false)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        var beside = path + ".new";
        // One that was left behind may be readable by others.
        File.Delete(beside);
        var how = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (secret && !OperatingSystem.IsWindows())
        {
            how.UnixCreateMode = OwnerOnly;
        }
        using (var file = new FileStream(beside, how))
        {
            write(file);
        }
        File.Move(beside, path, overwrite: true);
    }
}
