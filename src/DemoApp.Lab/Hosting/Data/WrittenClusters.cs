namespace DemoApp.Lab.Hosting.Data;

/// <summary>
/// The list of the folders in clusters/ that the lab has written, and may therefore empty. It lies outside those folders, so that a
/// user's copy of one is not on it.
/// </summary>
internal sealed class WrittenClusters(string root)
{
    private readonly string path = Path.Combine(root, LabDirectory.Clusters, "written.txt");

    /// <summary>False in a new data directory, and in one that only an earlier release has used.</summary>
    public bool Exists => File.Exists(path);

    /// <summary>A line that is no cluster's name is left out, because it could lead to any folder.</summary>
    public IReadOnlyList<string> Read() =>
        Exists ? [.. File.ReadLines(path).Select(line => line.Trim()).Where(GivenKubeconfig.IsName)] : [];

    public void Add(IReadOnlyList<string> names)
    {
        var written = Read();
        if (names.Except(written).Any())
        {
            Write(written.Union(names));
        }
    }

    /// <summary>The list changes last, so that the start after a kill still finds what is left.</summary>
    /// <param name="remaining">The clusters that the lab is about to write again.</param>
    public void DeleteFolders(IReadOnlyList<string> remaining)
    {
        foreach (var folder in Read().Select(name => Path.Combine(root, LabDirectory.Clusters, name)).Where(Directory.Exists))
        {
            ClusterFolder.DeleteOwnFiles(folder);
        }

        Write(remaining);
    }

    private void Write(IEnumerable<string> names) => LabDirectory.WriteSecret(path, string.Concat(names.Select(name => $"{name}\n")));
}
