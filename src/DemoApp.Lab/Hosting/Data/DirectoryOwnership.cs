using DemoApp.Lab.Database.Files;

namespace DemoApp.Lab.Hosting.Data;

/// <summary>Tells the lab's files from those of a user who has the same names in the data directory.</summary>
internal static class DirectoryOwnership
{
    /// <summary>Only reads. Each name that the lab writes must be free, or show that a lab wrote it.</summary>
    /// <param name="directory">The value of Lab:DataDirectory.</param>
    /// <param name="clusters">The names of the configured clusters.</param>
    /// <exception cref="LabConfigurationException">The lab would overwrite something that is not its own.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static void Check(string directory, IReadOnlyList<string> clusters)
    {
        var root = Path.GetFullPath(directory);
        var foreign = (IsLabFolder(root) ? FindForeignClusters(root, clusters) : FindTakenNames(root)).ToList();
        if (foreign.Count > 0)
        {
            throw new LabConfigurationException(
                $"Lab:DataDirectory {directory} has files that the lab would overwrite and did not write: {string.Join(", ", foreign)}. "
                + "Nothing was changed. Set Lab:DataDirectory to a new or empty folder, or move them away.");
        }
    }

    public static IEnumerable<string> FindOwnPkiFiles(string root)
    {
        var pki = Path.Combine(root, LabDirectory.Pki);
        if (!Directory.Exists(pki))
        {
            return [];
        }

        return LabAuthority.Files.SelectMany(name => FindVersions(pki, name));
    }

    /// <summary>Finds one of the lab's files, its backups from when it was damaged, and the draft of an interrupted write.</summary>
    public static IEnumerable<string> FindVersions(string folder, string name) =>
        ((string[])[name, $"{name}.new", $"{name}.damaged-*"]).SelectMany(pattern => Directory.GetFiles(folder, pattern));

    /// <summary>
    /// A directory without the list adopts the configured clusters. One with the list adopts a further cluster only if its folder is
    /// free, or has the data that an earlier release wrote there.
    /// </summary>
    private static IEnumerable<string> FindForeignClusters(string root, IReadOnlyList<string> clusters)
    {
        var written = new WrittenClusters(root);
        if (!written.Exists)
        {
            return [];
        }

        return from name in clusters.Except(written.Read())
               let folder = Path.Combine(root, LabDirectory.Clusters, name)
               where HasEntries(folder) && !HasClusterData(folder)
               select $"{LabDirectory.Clusters}/{name}/";
    }

    private static IEnumerable<string> FindTakenNames(string root)
    {
        if (ReadText(root, LabDirectory.KubeconfigName) != "")
        {
            yield return LabDirectory.KubeconfigName;
        }

        foreach (var folder in (string[])[LabDirectory.Clusters, LabDirectory.Pki])
        {
            if (HasEntries(Path.Combine(root, folder)))
            {
                yield return $"{folder}/";
            }
        }

        // A first start that was interrupted leaves these two, empty or with a number.
        foreach (var file in (string[])[DirectoryFormat.VersionFile, DirectoryLock.FileName])
        {
            if (!ReadText(root, file).All(char.IsAsciiDigit))
            {
                yield return file;
            }
        }
    }

    /// <summary>A start writes the format before anything else. Release 22e7004 wrote none, so its two tokens count too.</summary>
    private static bool IsLabFolder(string root)
    {
        var pki = Path.Combine(root, LabDirectory.Pki);
        return DirectoryFormat.HasVersion(root)
            || (File.Exists(Path.Combine(pki, LabAuthority.TokenFile)) && File.Exists(Path.Combine(pki, LabAuthority.ViewerTokenFile)));
    }

    private static bool HasEntries(string folder) => Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any();

    private static bool HasClusterData(string folder) =>
        File.Exists(LabDirectory.StateIn(folder)) || VolumeFormat.EnumerateFiles(folder).Any();

    /// <returns>An empty text if there is no such file.</returns>
    private static string ReadText(string root, string file)
    {
        var path = Path.Combine(root, file);
        return File.Exists(path) ? File.ReadAllText(path).Trim() : "";
    }
}
