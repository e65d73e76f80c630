using System.Diagnostics;
using System.Diagnostics.Metrics;
using DemoApp.Common;
using static DemoApp.Platform.Telemetry.Observed;

namespace DemoApp.Platform.Telemetry;

/// <summary>The process itself, by the names every client library of Prometheus gives; and what .NET adds.</summary>
internal sealed class ProcessMeasured : IMeasured
{
    private const string Descriptors = "/proc/self/fd";

    public void AddTo(Meter meter)
    {
        meter.Counter("process.cpu", "s", "CPU time used, user and system.",
            () => [Of(Environment.CpuUsage.TotalTime.TotalSeconds)]);
        meter.Gauge("process.resident_memory", "By", "Resident memory of the process.", () => [Of(Environment.WorkingSet)]);
        meter.Gauge("process.open_fds", null, "Open file descriptors; no value where the system has no /proc.", OpenDescriptors);
        meter.Gauge("process.max_fds", null, "Limit of open file descriptors; near it, visitors get a 503.",
            () => OpenFiles.Limit is { } limit ? [Of(limit)] : []);
        meter.Gauge("dotnet.thread_pool.threads", null, "Threads in the thread pool.", () => [Of(ThreadPool.ThreadCount)]);
        var started = new Lazy<double>(StartTime);
        meter.Gauge("process.start_time", "s", "Unix time at which the process started.", () => [Of(started.Value)]);
        meter.Gauge("dotnet.gc.heap", "By", "Heap size after the last garbage collection.",
            () => [Of(GC.GetGCMemoryInfo().HeapSizeBytes)]);
        meter.Counter("dotnet.gc.pause", "s", "Time the program was paused for garbage collection.",
            () => [Of(GC.GetTotalPauseDuration().TotalSeconds)]);
        meter.Gauge("dotnet.thread_pool.queue", null, "Work items waiting for a thread of the thread pool.",
            () => [Of(ThreadPool.PendingWorkItemCount)]);
        meter.Gauge("demoapp.build_info", null, "1, with the versions of the program and the runtime.",
            () => [Of(true, Label("version", VersionInfo.Own.Version), Label("runtime", VersionInfo.Own.Runtime))]);
    }

    private static double StartTime()
    {
        using var process = Process.GetCurrentProcess();
        return new DateTimeOffset(process.StartTime).ToUnixTimeMilliseconds() / 1000d;
    }

    /// <summary>One of them is the look itself.</summary>
    private static IEnumerable<Measurement<double>> OpenDescriptors() =>
        Directory.Exists(Descriptors) ? [Of(Directory.EnumerateFileSystemEntries(Descriptors).Count() - 1)] : [];
}
