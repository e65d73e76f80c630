using System.Reflection;
using System.Text;

namespace DemoApp.Platform.Files;

/// <summary>The files of k8s/, embedded because an installed program has no checkout.</summary>
internal static class ManifestFiles
{
    private const string Prefix = "manifests/";

    private static Assembly Assembly => typeof(ManifestFiles).Assembly;

    /// <summary>Writes all files into the folder. If an existing file differs, writes nothing unless forced.</summary>
    /// <returns>The files that differ and prevented the write.</returns>
    public static IReadOnlyList<string> Write(string folder, bool force)
    {
        var files = Read()
            .Select(file => (Path: Path.Combine(folder, file.Path.Replace('/', Path.DirectorySeparatorChar)), file.Content)).ToList();
        var changed = files.Where(file => File.Exists(file.Path) && !File.ReadAllBytes(file.Path).AsSpan().SequenceEqual(file.Content))
            .Select(file => file.Path).ToList();
        if (changed.Count > 0 && !force)
        {
            return changed;
        }
        foreach (var (path, content) in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            File.WriteAllBytes(path, content);
        }
        return [];
    }

    /// <param name="path">As kubectl takes it in a checkout, such as <c>k8s/federation/testdb-federated.yaml</c>.</param>
    public static string Text(string path) => Encoding.UTF8.GetString(Read().Single(file => $"k8s/{file.Path}" == path).Content);

    /// <summary>Returns each file with its path below k8s/. A build on Windows puts backslashes into the resource names.</summary>
    public static IEnumerable<(string Path, byte[] Content)> Read() => Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
        .Select(name => (name[Prefix.Length..].Replace('\\', '/'), Content(name)));

    private static byte[] Content(string resource)
    {
        using var stream = Assembly.GetManifestResourceStream(resource)!;
        using var content = new MemoryStream();
        stream.CopyTo(content);
        return content.ToArray();
    }
}
