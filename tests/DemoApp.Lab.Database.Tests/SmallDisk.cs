using System.Diagnostics;
using Xunit;

namespace DemoApp.Lab.Database.Tests;

/// <summary>A disk of a few megabytes, mounted on a folder, that can be filled. Needs Linux and root; else the test is skipped.</summary>
internal sealed class SmallDisk : IDisposable
{
    private readonly string filler;

    public SmallDisk(string folder, int megabytes = 8)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess, "A disk can be mounted only by root on Linux.");
        Folder = folder;
        filler = Path.Combine(folder, "filler");
        Directory.CreateDirectory(folder);
        Assert.SkipUnless(Run("mount", "-t", "tmpfs", "-o", $"size={megabytes}m", "tmpfs", folder) == 0, "No disk can be mounted here.");
    }

    public string Folder { get; }

    /// <summary>Takes all the room there is.</summary>
    public void Fill()
    {
        using var file = new FileStream(filler, new FileStreamOptions { Mode = FileMode.Append, Access = FileAccess.Write, BufferSize = 0 });
        try
        {
            while (true)
            {
                file.Write(new byte[4096]);
            }
        }
        catch (IOException)
        {
            // It is full.
        }
    }

    public void MakeRoom() => File.Delete(filler);

    public void Dispose() => Run("umount", "-l", Folder);

    private static int Run(string program, params string[] arguments) => Process.RunAndCaptureText(program, arguments).ExitStatus.ExitCode;
}
