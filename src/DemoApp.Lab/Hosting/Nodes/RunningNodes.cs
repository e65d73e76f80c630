using DemoApp.Lab.Files;

namespace DemoApp.Lab.Hosting.Nodes;

/// <summary>
/// Which database nodes of a cluster run, in a file, as a container runtime keeps its containers: the one that serves first. There is one
/// only while testdb is served: written after that began, gone before it ends, so that a start never serves what had ended.
/// </summary>
internal sealed class RunningNodes(string path)
{
    private readonly SortedSet<string> running = new(StringComparer.Ordinal);
    private string? serving;

    /// <returns>None: testdb was not served when the program ended, or the file is damaged. Then the control plane says who serves.</returns>
    public IReadOnlyList<string> Read()
    {
        try
        {
            var pods = File.ReadAllLines(path);
            return pods.All(HasVolume) ? pods : [];
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return [];
        }
    }

    public void Started(string pod)
    {
        running.Add(pod);
        Write();
    }

    /// <summary>Called before it does. A node must end even if the file cannot be changed, and the next start corrects the file.</summary>
    public void Ends(string pod)
    {
        running.Remove(pod);
        serving = pod == serving ? null : serving;
        try
        {
            Write();
        }
        catch (Exception e) when (DiskProblems.IsDiskError(e))
        {
            // The start of the pod's successor fails in the same way, and says why.
        }
    }

    public void Serves(string pod)
    {
        serving = pod;
        running.Add(pod);
        Write();
    }

    /// <summary>Called before it is so.</summary>
    public void ServesNoMore()
    {
        serving = null;
        Write();
    }

    private bool HasVolume(string pod) =>
        pod.Length > 0 && char.IsAsciiLetterOrDigit(pod[0]) && pod == Path.GetFileName(pod)
        && Directory.Exists(Path.Combine(Path.GetDirectoryName(path)!, pod));

    private void Write()
    {
        if (serving is { } first)
        {
            // Somebody may have deleted the folder, and a pod stays unready until this write succeeds.
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            var beside = path + ".new";
            File.WriteAllLines(beside, [first, .. running.Where(pod => pod != first)]);
            File.Move(beside, path, overwrite: true);
        }
        // A cluster that never had a node has no folder either.
        else if (File.Exists(path))
        {
            File.Delete(path);
        }
    }
}
