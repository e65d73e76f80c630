using System.Runtime.InteropServices;
using DemoApp.Lab.Database.Files;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Writing;

/// <summary>Whether the disks of a site take writes, for all who ask: clients, links, the console. Logs each change in one line.</summary>
/// <param name="site">Its name.</param>
/// <param name="changed">Called after each change.</param>
/// <param name="logger">Where it is logged.</param>
internal sealed partial class DiskState(string site, Action changed, ILogger logger)
{
    private volatile TaskCompletionSource? full;
    private volatile string? refusal;
    private volatile string? problem;
    private string behind = "";

    /// <summary>Redis' answer to a write, or a PING, while nothing can be saved; null: writes are saved.</summary>
    public string? Refusal => refusal;

    /// <summary>What is wrong, in a sentence; null: nothing is.</summary>
    public string? Problem => problem;

    /// <summary>Ends when a disk takes writes.</summary>
    public Task Writable => full?.Task ?? Task.CompletedTask;

    /// <summary>Redis' answer to a write that this kept from being saved.</summary>
    public static string RefusalOf(Exception? failure) => $"MISCONF Errors writing to the AOF file: {ReasonOf(failure)}";

    /// <param name="taking">How many volumes take writes.</param>
    /// <param name="late">Those that do not.</param>
    /// <param name="failure">Why, when one has just failed.</param>
    public void Update(int taking, IEnumerable<Volume> late, Exception? failure)
    {
        var before = behind;
        behind = string.Join(", ", late.Select(volume => Path.GetFileName(volume.Directory)).Order(StringComparer.Ordinal));
        if (taking == 0 && full is null)
        {
            var why = ReasonOf(failure);
            Log.Full(logger, site, why, behind);
            full = new(TaskCreationOptions.RunContinuationsAsynchronously);
            refusal = RefusalOf(failure);
            problem = $"testdb rejects writes: {why}. Reads still work; writes will once there is room.";
        }
        else if (taking > 0 && full is { } waits)
        {
            Log.HasRoom(logger, site);
            (refusal, problem, full) = (null, null, null);
            waits.TrySetResult();
        }
        else if (behind == before)
        {
            return;
        }

        if (taking > 0 && behind.Length > 0)
        {
            var why = ReasonOf(failure);
            Log.Behind(logger, site, behind, why);
            problem = $"testdb runs without {behind}: {why}. They catch up once there is room.";
        }
        else if (taking > 0 && before.Length > 0 && problem is not null)
        {
            Log.CaughtUp(logger, site, before);
            problem = null;
        }

        changed();
    }

    /// <summary>The system's own words, without the path that .NET adds.</summary>
    private static string ReasonOf(Exception? failure) => failure switch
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

/// <summary>Nothing was done, because no disk has room for it. It has been logged.</summary>
internal sealed class DiskFullException(Exception failure) : IOException(failure.Message, failure.HResult);
