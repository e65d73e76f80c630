using System.Globalization;
using DemoApp.Lab.Database.Files;
using DemoApp.Lab.KubeApi.Store.Journals;

namespace DemoApp.Lab.Hosting.Data;

/// <summary>
/// The version of what lies in the data directory. The file <c>format</c> says it for all files that cannot say it themselves; a directory
/// without one is of version 1, as release 22e7004 wrote it.
/// </summary>
internal static class DirectoryFormat
{
    public const int Newest = 1;
    private const string Marker = "format";

    /// <summary>Only reads: what a newer release wrote stays as it is.</summary>
    /// <param name="directory">The setting.</param>
    /// <exception cref="LabConfigurationException">A newer release wrote a file.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    public static void Check(string directory)
    {
        var root = Path.GetFullPath(directory);
        if (!Directory.Exists(root))
        {
            return;
        }

        var marker = Path.Combine(root, Marker);
        Check(directory, marker, Read(marker), Newest);
        foreach (var cluster in LabDirectory.ClustersIn(root))
        {
            var journal = LabDirectory.StateIn(cluster);
            Check(directory, journal, JournalFormat.Of(journal), JournalFormat.Newest);
            foreach (var file in VolumeFormat.EnumerateFiles(cluster))
            {
                Check(directory, file, VolumeFormat.ReadVersion(file), VolumeFormat.CurrentVersion);
            }
        }
    }

    /// <summary>Says the version from now on.</summary>
    public static void Mark(string root)
    {
        var marker = Path.Combine(root, Marker);
        if (Read(marker) != Newest)
        {
            LabDirectory.WriteSecret(marker, string.Create(CultureInfo.InvariantCulture, $"{Newest}\n"));
        }
    }

    private static int? Read(string marker) =>
        File.Exists(marker) && int.TryParse(File.ReadAllText(marker), NumberStyles.Integer, CultureInfo.InvariantCulture, out var version)
            ? version : null;

    private static void Check(string directory, string file, int? format, int newest)
    {
        if (format > newest)
        {
            throw new LabConfigurationException(
                $"Lab:DataDirectory {directory} was written by a newer DemoApp: {file} has format {format}, and this one reads up to {newest}. "
                + "Nothing was changed. Start the newer DemoApp, or set Lab:DataDirectory to another folder.");
        }
    }
}
