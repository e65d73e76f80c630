using DemoApp.Lab.Database.Files;

namespace DemoApp.Lab.Hosting.Data;

/// <summary>Tells the lab's files from those of a user who has the same names in the data directory.</summary>
internal static class DirectoryOwnership
{
    /// <summary>Only reads. Each name that the lab writes must be free, or show that a lab wrote it.</summary>
    /// <param name="directory">The value of Lab:DataDirectory.</param>
    /// <exception cref="LabConfigurationException">The lab would overwrite something that is not its own.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static void Check(string directory)
    {
        if (FindForeign(Path.GetFullPath(directory)).ToList() is [_, ..] foreign)
        {
            throw new LabConfigurationException(
                $"Lab:DataDirectory {directory} has files that the lab would overwrite and did not write: {string.Join(", ", foreign)}. "
                + "Nothing was changed. Set Lab:DataDirectory to a new or empty folder, or move them away.");
        }
    }

    /// <summary>Returns the folders with a cluster's objects or a database's files, but no copy such as NAME.bak.</summary>
    public static IEnumerable<string> FindOwnClusters(string root) => LabDirectory.ClustersIn(root)
        .Where(cluster => Path.GetFileName(cluster).All(letter => letter is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-'))
        .Where(cluster => File.Exists(LabDirectory.StateIn(cluster)) || VolumeFormat.EnumerateFiles(cluster).Any());

    /// <summary>Includes the backups of damaged files, and the drafts of an interrupted write.</summary>
    public static IEnumerable<string> FindOwnPkiFiles(string root)
    {
        var pki = Path.Combine(root, LabDirectory.Pki);
        if (!Directory.Exists(pki))
        {
            return [];
        }

        return LabAuthority.Files.SelectMany(name => (string[])[name, $"{name}.new", $"{name}.damaged-*"])
            .SelectMany(pattern => Directory.GetFiles(pki, pattern));
    }

    private static IEnumerable<string> FindForeign(string root)
    {
        var isLabFolder = IsLabFolder(root);
        if (ReadText(root, LabDirectory.KubeconfigName) is { Length: > 0 } kubeconfig && !(isLabFolder && KubeconfigFile.IsOwn(kubeconfig)))
        {
            yield return LabDirectory.KubeconfigName;
        }
        if (isLabFolder)
        {
            yield break;
        }

        foreach (var folder in (string[])[LabDirectory.Clusters, LabDirectory.Pki])
        {
            var path = Path.Combine(root, folder);
            if (Directory.Exists(path) && Directory.EnumerateFileSystemEntries(path).Any())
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

    /// <returns>An empty text if there is no such file.</returns>
    private static string ReadText(string root, string file)
    {
        var path = Path.Combine(root, file);
        return File.Exists(path) ? File.ReadAllText(path).Trim() : "";
    }
}
