using System.Globalization;
using System.Text;
using DemoApp.Lab.Files;

namespace DemoApp.Lab.Hosting.Data;

/// <summary>Locks the data directory against other processes until it is disposed or this process ends.</summary>
internal sealed class DirectoryLock : IDisposable
{
    public const string FileName = "lock";

    private readonly FileStream file;

    private DirectoryLock(FileStream file) => this.file = file;

    /// <param name="directory">The value of Lab:DataDirectory.</param>
    /// <exception cref="LabConfigurationException">Another process holds the lock, or the directory is not writable.</exception>
    public static DirectoryLock Acquire(string directory)
    {
        var path = Path.Combine(Path.GetFullPath(directory), FileName);
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            var file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None, bufferSize: 0);
            try
            {
                file.SetLength(0);
                file.Write(Encoding.ASCII.GetBytes(Environment.ProcessId.ToString(CultureInfo.InvariantCulture) + "\n"));
                return new(file);
            }
            catch
            {
                file.Dispose();
                throw;
            }
        }
        catch (Exception e) when (DiskProblems.IsDiskError(e) || e is NotSupportedException)
        {
            throw DirectoryProblem.ToException(directory, e);
        }
    }

    /// <summary>Writes nothing, unlike <see cref="Acquire"/>.</summary>
    /// <exception cref="IOException">Another process holds the lock.</exception>
    public static void ThrowIfHeld(string directory)
    {
        var path = Path.Combine(directory, FileName);
        if (File.Exists(path))
        {
            File.OpenRead(path).Dispose();
        }
    }

    public void Dispose() => file.Dispose();
}
