using System.Runtime.InteropServices;
using DemoApp.Lab.Database.Files;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Writing;

/// <summary>Publishes whether a site's disks accept writes, for clients, links and the console. It logs each change once.</summary>
internal sealed partial class DiskState(string site, Action onChanged, ILogger logger)
{
    private volatile TaskCompletionSource? spaceAvailable;
    private volatile string? refusal;
    private volatile string? problem;
    private string laggingPods = "";

    /// <summary>The error reply to writes and PING while all disks are full; otherwise null.</summary>
    public string? Refusal => refusal;

    /// <summary>Describes the current disk problem for the user; null if there is none.</summary>
    public string? Problem => problem;

    /// <summary>Completes when at least one disk accepts writes.</summary>
    public Task Writable => spaceAvailable?.Task ?? Task.CompletedTask;

    /// <summary>Formats Redis' error reply for a write that could not be saved.</summary>
    public static string FormatRefusal(Exception? failure) => $"MISCONF Errors writing to the AOF file: {GetReason(failure)}";

    /// <param name="writableCount">The number of volumes that accept writes.</param>
    /// <param name="lagging">The volumes that do not.</param>
    /// <param name="failure">The error, if a volume has just failed.</param>
    public void Update(int writableCount, IEnumerable<Volume> lagging, Exception? failure)
    {
        var before = laggingPods;
        laggingPods = string.Join(", ", lagging.Select(volume => Path.GetFileName(volume.Directory)).Order(StringComparer.Ordinal));
        if (writableCount == 0 && spaceAvailable is null)
        {
            var reason = GetReason(failure);
            Log.Full(logger, site, reason, laggingPods);
            spaceAvailable = new(TaskCreationOptions.RunContinuationsAsynchronously);
            refusal = FormatRefusal(failure);
            problem = $"testdb rejects writes: {reason}. Reads still work; writes will once there is room.";
        }
        else if (writableCount > 0 && spaceAvailable is { } waits)
        {
            Log.HasRoom(logger, site);
            (refusal, problem, spaceAvailable) = (null, null, null);
            waits.TrySetResult();
        }
        else if (laggingPods == before)
        {
            return;
        }

        if (writableCount > 0 && laggingPods.Length > 0)
        {
            var reason = GetReason(failure);
            Log.Behind(logger, site, laggingPods, reason);
            problem = $"testdb runs without {laggingPods}: {reason}. They catch up once there is room.";
        }
        else if (writableCount > 0 && before.Length > 0 && problem is not null)
        {
            Log.CaughtUp(logger, site, before);
            problem = null;
        }

        onChanged();
    }

    /// <summary>Returns the operating system's message, without the path that .NET adds.</summary>
    private static string GetReason(Exception? failure) => failure switch
    {
        null => "No space left on device",
        { HResult: > 0 } => Marshal.GetPInvokeErrorMessage(failure.HResult),
        _ => failure.Message.TrimEnd('.'),
    };

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Error,
            Message = "{Site}: testdb rejects writes: {Why} ({Pods}). Reads still work; writes will once there is room")]
        public static partial void Full(ILogger logger, string site, string why, string pods);

        [LoggerMessage(Level = LogLevel.Information, Message = "{Site}: the disk has room again, testdb accepts writes")]
        public static partial void HasRoom(ILogger logger, string site);

        [LoggerMessage(Level = LogLevel.Warning, Message = "{Site}: testdb runs without {Pods}: {Why}. They catch up once there is room")]
        public static partial void Behind(ILogger logger, string site, string pods, string why);

        [LoggerMessage(Level = LogLevel.Information, Message = "{Site}: {Pods} caught up: their disks have room again")]
        public static partial void CaughtUp(ILogger logger, string site, string pods);
    }
}

/// <summary>Thrown when a write was rolled back because all disks are full. The failure has already been logged.</summary>
internal sealed class DiskFullException(Exception failure) : IOException(failure.Message, failure.HResult);
