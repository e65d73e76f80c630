using System.IO.Compression;
using Xunit;

namespace DemoApp.EndToEnd.Running;

/// <summary>The program, started on a copy of a data directory that a release left (tests/data).</summary>
public abstract class StoredData(string name, params string[] settings) : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("demoapp-stored-").FullName;

    internal DemoProgram Program { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Unpack(Path.Combine(Repository.Root, "tests", "data", name), folder);
        Program = await DemoProgram.StartAsync("0.05", [$"--Lab:DataDirectory={folder}", .. settings]);
    }

    public async ValueTask DisposeAsync()
    {
        await (Program?.DisposeAsync() ?? ValueTask.CompletedTask);
        Directory.Delete(folder, recursive: true);
        GC.SuppressFinalize(this);
    }

    private static void Unpack(string from, string to)
    {
        foreach (var file in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var target = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            if (Path.GetExtension(file) == ".gz")
            {
                using var packed = new GZipStream(File.OpenRead(file), CompressionMode.Decompress);
                using var plain = File.Create(Path.ChangeExtension(target, null));
                packed.CopyTo(plain);
            }
            else
            {
                File.Copy(file, target);
            }
        }

        // All database nodes of a cluster had the same files: those of the first one are kept.
        foreach (var first in Directory.GetDirectories(Path.Combine(to, "clusters"), "*-0", SearchOption.AllDirectories))
        {
            foreach (var other in (string[])["-1", "-2"])
            {
                var node = Directory.CreateDirectory(first[..^2] + other).FullName;
                foreach (var file in Directory.GetFiles(first))
                {
                    File.Copy(file, Path.Combine(node, Path.GetFileName(file)));
                }
            }
        }
    }
}
