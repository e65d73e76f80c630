using DemoApp.Lab.Database.Files;

namespace DemoApp.Lab.Hosting.Data;

/// <summary>Tells the lab's files in clusters/NAME from those that a user has put beside them.</summary>
internal static class ClusterFolder
{
    private static readonly string[] OwnNames = ["kubernetes.jsonl", "checkpoint.json", "faults.json", "running"];

    /// <summary>The folder itself goes only if nothing else is in it.</summary>
    public static void DeleteOwnFiles(string folder)
    {
        var records = OwnNames.SelectMany(name => DirectoryOwnership.FindVersions(folder, name));

        // The database takes any folder with its files for a volume, so a new lab would not start empty beside them.
        foreach (var file in records.Concat(VolumeFormat.EnumerateFiles(folder)).ToArray())
        {
            File.Delete(file);
        }

        var podPrefix = $"{Path.GetFileName(folder)}-";
        foreach (var volume in new DirectoryInfo(folder).GetDirectories($"{podPrefix}*"))
        {
            if (volume.Name[podPrefix.Length..].All(char.IsAsciiDigit))
            {
                volume.Delete(recursive: true);
            }
        }

        if (!Directory.EnumerateFileSystemEntries(folder).Any())
        {
            Directory.Delete(folder);
        }
    }
}
