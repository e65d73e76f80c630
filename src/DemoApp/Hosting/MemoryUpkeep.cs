using System.Runtime.InteropServices;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Hosting;

/// <summary>
/// Gives back what the start needed and the rest of the day does not: once, and compacting, which stops the program for some hundredths of a
/// second. Then, as long as all is quiet, a young collection now and then: the little that ticks would fill fresh memory for hours before one
/// comes by itself. For the same reason, a full collection in the background when old garbage has piled up.
/// </summary>
internal sealed class MemoryUpkeep(TimeProvider time) : BackgroundService
{
    /// <summary>By then the lab's clusters run at the default pace, on a busy machine too.</summary>
    public static readonly TimeSpan Settling = TimeSpan.FromSeconds(45);
    public static readonly TimeSpan Between = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan BetweenTrims = TimeSpan.FromMinutes(1);
    private const long LeastGrowth = 1 << 20;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.Delay(Settling, time, stoppingToken);
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        TrimNative();
        var (trimmed, collected) = (time.GetTimestamp(), OldBytes());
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
                collected = CollectIfGrown(collected);
            }
        }
    }

    /// <summary>
    /// Under a light load the runtime lets the oldest generation grow for a quarter of an hour and more. Closed connections wait there,
    /// with the native memory that their finalizers would free.
    /// </summary>
    /// <param name="least">The smallest size of the heap since the last such collection.</param>
    /// <returns>The same, for the next call.</returns>
    private static long CollectIfGrown(long least)
    {
        var now = OldBytes();
        if (now - least < Math.Max(LeastGrowth, least / 32))
        {
            return Math.Min(least, now);
        }
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Forced, blocking: false);
        return now;
    }

    /// <summary>What the last collection left.</summary>
    private static long OldBytes()
    {
        var heap = GC.GetGCMemoryInfo();
        return heap.HeapSizeBytes - heap.FragmentedBytes;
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
