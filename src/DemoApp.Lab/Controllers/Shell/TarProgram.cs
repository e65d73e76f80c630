using System.Formats.Tar;
using System.Text;

namespace DemoApp.Lab.Controllers.Shell;

/// <summary>Implements the one form of tar that <c>kubectl cp</c> runs to copy from a pod: <c>tar cf - PATH…</c>.</summary>
internal sealed class TarProgram(ContainerFiles files)
{
    public const string Name = "tar";

    public async Task<int> RunAsync(string[] arguments, ShellContext context, CancellationToken ct)
    {
        if (arguments is not ["cf" or "-cf", "-", _, ..])
        {
            return await context.FailAsync(
                2, "tar: this lab's tar only packs files to its output (tar cf - PATH), as kubectl cp does from a pod. It takes none in");
        }

        var exit = 0;
        using var archive = new MemoryStream();
        await using (var writer = new TarWriter(archive, TarEntryFormat.Ustar, leaveOpen: true))
        {
            foreach (var path in arguments[2..])
            {
                var found = files.Under(path, context.Place);
                if (found.Count == 0)
                {
                    exit = await context.FailAsync(2, $"tar: {path}: Cannot stat: No such file or directory");
                }

                foreach (var file in found)
                {
                    exit = await PackAsync(writer, file, context, ct) ? exit
                        : await context.FailAsync(2, $"tar: {file}: this lab cannot copy binary files");
                }
            }
        }

        // The archive holds only text files, so it is valid UTF-8 itself.
        await context.PrintAsync(Encoding.UTF8.GetString(archive.GetBuffer(), 0, (int)archive.Length));
        return exit;
    }

    private async Task<bool> PackAsync(TarWriter writer, string file, ShellContext context, CancellationToken ct)
    {
        if (await files.ReadAsync(file, context.Place, ct) is not { } text)
        {
            return false;
        }

        var content = new MemoryStream(Encoding.UTF8.GetBytes(text));
        await writer.WriteEntryAsync(new UstarTarEntry(TarEntryType.RegularFile, file.TrimStart('/')) { DataStream = content }, ct);
        return true;
    }
}
