using System.Runtime.InteropServices;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Hosting;

/// <summary>
/// Gives back what the start needed and the rest of the day does not: once, and compacting, which stops the program for some hundredths of a
/// second. Then, as long as all is quiet, a young collection now and then: the little that ticks would fill fresh memory for hours before one
/// comes by itself.
/// </summary>
internal sealed class MemoryUpkeep(TimeProvider time) : BackgroundService
{
    /// <summary>By then the lab's clusters run at the default pace, on a busy machine too.</summary>
    public static readonly TimeSpan Settling = TimeSpan.FromSeconds(45);
    public static readonly TimeSpan Between = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan BetweenTrims = TimeSpan.FromMinutes(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.Delay(Settling, time, stoppingToken);
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        TrimNative();
        var trimmed = time.GetTimestamp();
        using var timer = new PeriodicTimer(Between, time);
        for (var seen = GC.CollectionCount(0); await timer.WaitForNextTickAsync(stoppingToken); seen = GC.CollectionCount(0))
        {
            if (GC.CollectionCount(0) == seen)
            {
                GC.Collect(0, GCCollectionMode.Forced, blocking: true);
            }
            if (time.GetElapsedTime(trimmed) >= BetweenTrims)
            {
                TrimNative();
                trimmed = time.GetTimestamp();
            }
        }
    }

    /// <summary>
    /// Returns what the JIT compiler and TLS connections have freed. By itself glibc shrinks a heap only from its end (malloc_trim(3)),
    /// so the gaps add up while connections come and go. A library without this call keeps nothing much.
    /// </summary>
    private static void TrimNative()
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }
        try
        {
            _ = MallocTrim(0);
        }
        catch (EntryPointNotFoundException)
        {
            // Alpine's, for one.
        }
    }

    [DllImport("libc", EntryPoint = "malloc_trim")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int MallocTrim(nint pad);
}
