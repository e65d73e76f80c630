using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace DemoApp.Tester.Processes;

/// <summary>Stops a process with all its descendants on Unix. It follows parent ids, which a changed process title leaves alone.</summary>
internal static class ProcessFamily
{
    private const int SigKill = 9, SigTerm = 15, SetChildSubreaper = 36;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Any other child of this process is an orphan that it has adopted. The set begins with the children that it has inherited from a
    /// shell, such as the tee in <c>demoapp test &gt; &gt;(tee log)</c>.
    /// </summary>
    private static readonly HashSet<int> Known = [];

    /// <summary>A child is in /proc before its id is known here. Without the lock, another thread could stop it as an orphan.</summary>
    private static readonly Lock StartGate = new();

    public static void Start(Process process, bool adoptsOrphans)
    {
        if (adoptsOrphans && OperatingSystem.IsLinux())
        {
            // Linux then hands a descendant whose parent exits to this process instead of init, so that it can still be found.
            _ = Prctl(SetChildSubreaper, 1, 0, 0, 0);
        }
        lock (StartGate)
        {
            if (Known.Count == 0 && OperatingSystem.IsLinux())
            {
                Known.UnionWith(FindRunning([Environment.ProcessId], includesOrphans: false));
            }
            process.Start();
            Known.Add(process.Id);
        }
    }

    /// <summary>Sends SIGTERM, and SIGKILL to what is left after the grace period.</summary>
    public static async Task StopAsync(Process root, bool includesOrphans, TimeSpan gracePeriod, TimeProvider time)
    {
        HashSet<int> family = root.HasExited ? [] : [root.Id];
        foreach (var signal in new[] { SigTerm, SigKill })
        {
            family = FindRunning(family, includesOrphans);
            foreach (var id in family)
            {
                _ = Kill(id, signal);
            }
            var began = time.GetTimestamp();
            while (family.Count > 0 && time.GetElapsedTime(began) < gracePeriod)
            {
                await Task.Delay(PollInterval, time);
                family = FindRunning(family, includesOrphans);
            }
        }
    }

    /// <summary>Returns those of the known processes that still run, with their descendants.</summary>
    public static HashSet<int> FindRunning(HashSet<int> known, bool includesOrphans)
    {
        var running = (OperatingSystem.IsLinux() ? ReadProc() : ReadPs()).Where(process => !process.IsZombie).ToList();
        var family = running.Where(process => known.Contains(process.Id) || IsOrphan(process)).Select(process => process.Id).ToList();
        for (var i = 0; i < family.Count; i++)
        {
            family.AddRange([.. running.Where(process => process.Parent == family[i]).Select(child => child.Id).Except(family)]);
        }
        return [.. family];

        bool IsOrphan(Entry process) =>
            includesOrphans && OperatingSystem.IsLinux() && process.Parent == Environment.ProcessId && !IsKnown(process.Id);
    }

    /// <summary>Returns the ids of all processes on Linux.</summary>
    public static IEnumerable<int> ListIds() => Directory.EnumerateDirectories("/proc").Select(folder => Path.GetFileName(folder))
        .Where(name => name.All(char.IsAsciiDigit)).Select(name => int.Parse(name, CultureInfo.InvariantCulture));

    private static bool IsKnown(int id)
    {
        lock (StartGate)
        {
            return Known.Contains(id);
        }
    }

    private static List<Entry> ReadProc()
    {
        List<Entry> entries = [];
        foreach (var id in ListIds())
        {
            try
            {
                // The state and the parent's id follow the name, which is in parentheses and may contain anything.
                entries.Add(Entry.Parse(id + File.ReadAllText($"/proc/{id}/stat").Split(')')[^1]));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
            {
                // It has exited meanwhile.
            }
        }
        return entries;
    }

    private static List<Entry> ReadPs()
    {
        var ps = Process.RunAndCaptureText("ps", ["-A", "-o", "pid=", "-o", "state=", "-o", "ppid="]);
        return [.. ps.StandardOutput.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(Entry.Parse)];
    }

    [DllImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Kill(int id, int signal);

    [DllImport("libc", EntryPoint = "prctl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Prctl(int option, nuint value, nuint unused1, nuint unused2, nuint unused3);

    private sealed record Entry(int Id, bool IsZombie, int Parent)
    {
        public static Entry Parse(string line) =>
            line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [var id, var state, var parent, ..]
                ? new(int.Parse(id, CultureInfo.InvariantCulture), state[0] == 'Z', int.Parse(parent, CultureInfo.InvariantCulture))
                : throw new FormatException($"'{line}' describes no process.");
    }
}
