using Microsoft.Win32.SafeHandles;

namespace DemoApp.Lab.Database.Files;

/// <summary>
/// Opens, replaces and deletes the files of a volume, which the writer, the followers and replication use at the same time. Windows allows
/// that only if every handle shares its file.
/// </summary>
internal static class SharedFile
{
#pragma warning disable RS0030 // This class wraps the banned call.
    public static SafeFileHandle Open(string path, FileMode mode, FileAccess access) =>
        File.OpenHandle(path, mode, access, FileShare.ReadWrite | FileShare.Delete);
#pragma warning restore RS0030

    public static FileStream OpenRead(string path) => new(Open(path, FileMode.Open, FileAccess.Read), FileAccess.Read, bufferSize: 0);

    public static byte[] ReadAllBytes(string path)
    {
        using var file = OpenRead(path);
        var bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return bytes;
    }

    public static void Replace(string source, string target)
    {
        try
        {
            File.Move(source, target, overwrite: true);
        }
        catch (UnauthorizedAccessException) when (OperatingSystem.IsWindows())
        {
            // Windows does not overwrite an open file, even a shared one.
            Delete(target);
            File.Move(source, target);
        }
    }

    /// <summary>On Windows, a deleted file may keep its name until its last handle is closed. So it is renamed first.</summary>
    public static void Delete(string path)
    {
        if (OperatingSystem.IsWindows() && File.Exists(path))
        {
            var aside = VolumeFiles.UnfinishedOf($"{path}.{Guid.NewGuid():N}");
            File.Move(path, aside);
            path = aside;
        }
        File.Delete(path);
    }
}
