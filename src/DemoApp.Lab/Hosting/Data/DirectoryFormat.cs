using System.Globalization;
using DemoApp.Lab.Database.Files;
using DemoApp.Lab.KubeApi.Store.Journals;

namespace DemoApp.Lab.Hosting.Data;

/// <summary>
/// Checks and records the format version of the data directory. The file <c>format</c> applies to all files without a version of their own.
/// A directory without that file, as release 22e7004 wrote it, has version 1.
/// </summary>
internal static class DirectoryFormat
{
    public const int Newest = 1;
    public const string VersionFile = "format";

    /// <summary>Only reads, so that the data of a newer release stays unchanged.</summary>
    /// <param name="directory">The value of Lab:DataDirectory.</param>
    /// <exception cref="LabConfigurationException">A newer release wrote a file.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static void Check(string directory)
    {
        var root = Path.GetFullPath(directory);
        if (!Directory.Exists(root))
        {
            return;
        }

        var versionFile = Path.Combine(root, VersionFile);
        Check(directory, versionFile, Read(versionFile), Newest);
        foreach (var cluster in LabDirectory.ClustersIn(root))
        {
            var journal = LabDirectory.StateIn(cluster);
            Check(directory, journal, JournalFormat.ReadVersion(journal), JournalFormat.Newest);
            foreach (var file in VolumeFormat.EnumerateFiles(cluster))
            {
                Check(directory, file, VolumeFormat.ReadVersion(file), VolumeFormat.CurrentVersion);
            }
        }
    }

    public static bool HasVersion(string root) => Read(Path.Combine(root, VersionFile)) is not null;

    public static void WriteVersion(string root)
    {
        var versionFile = Path.Combine(root, VersionFile);
        if (Read(versionFile) != Newest)
        {
            LabDirectory.WriteSecret(versionFile, string.Create(CultureInfo.InvariantCulture, $"{Newest}\n"));
        }
    }

    private static int? Read(string versionFile) =>
        File.Exists(versionFile)
            && int.TryParse(File.ReadAllText(versionFile), NumberStyles.Integer, CultureInfo.InvariantCulture, out var version)
            ? version : null;

    private static void Check(string directory, string file, int? format, int newest)
    {
        if (format > newest)
        {
            throw new LabConfigurationException(
                $"Lab:DataDirectory {directory} was written by a newer DemoApp: {file} has format {format}, "
                + $"and this one reads up to {newest}. Nothing was changed. "
                + "Start the newer DemoApp, or set Lab:DataDirectory to another folder.");
        }
    }
}
