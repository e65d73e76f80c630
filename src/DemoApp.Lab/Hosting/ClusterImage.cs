using System.Globalization;
using System.Text;
using DemoApp.Lab.KubeApi.Store.Journals;

namespace DemoApp.Lab.Hosting;

/// <summary>
/// The objects of a cluster in which everything was installed (<see cref="LabObjects"/>) and has come up, as a machine's image has its
/// programs installed: a new cluster begins with them, so that nobody waits for three nodes to join. From the first moment the controllers
/// own them, and put right what is different now.
/// </summary>
internal static class ClusterImage
{
    private const string Seconds = "yyyy-MM-dd'T'HH:mm:ss'Z'";
    private const string Microseconds = "yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'";

    /// <summary>Writes the objects where the API server keeps them, as of now and under identities of their own.</summary>
    /// <param name="path">The API server's file, which is not there yet.</param>
    /// <param name="rec">Name of the cluster and its rec.</param>
    /// <param name="now">When all of it came to be.</param>
    /// <returns>The pods whose database nodes run; the first one serves.</returns>
    public static IReadOnlyList<string> Unpack(string path, string rec, DateTimeOffset now)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        // Whole or not at all: what is there counts as the cluster.
        File.WriteAllText(path + ".new", Encoding.UTF8.GetString(JournalFormat.Header) + LabManifests.Text(
            "cluster.jsonl",
            [
                ("REC", rec),
                // All but its last part, in which the image's objects differ.
                ("UID", $"{Guid.NewGuid()}"[..23]),
                ("TIME", now.ToString(Seconds, CultureInfo.InvariantCulture)),
                ("MICROTIME", now.ToString(Microseconds, CultureInfo.InvariantCulture)),
            ]));
        File.Move(path + ".new", path);
        return [$"{rec}-0", $"{rec}-1", $"{rec}-2"];
    }
}
