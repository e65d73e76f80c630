using DemoApp.Lab.Files;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.KubeApi.Store.Journals;

/// <summary>Whether the disk takes changes. One line in the log when it no longer does, and one when it does again.</summary>
/// <param name="path">The journal.</param>
internal sealed partial class JournalDisk(string path, TimeProvider time, ILogger logger)
{
    /// <summary>A disk with less room than this counts as full still: else it would be full again at once, and the log full of it.</summary>
    private const int Little = 1 << 20;
    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(250);
    private readonly string folder = Path.GetDirectoryName(path)!;
    private ApiError? refusal;
    private long looked;

    /// <exception cref="ApiError">507: nothing can be written.</exception>
    public void Check()
    {
        if (refusal is null)
        {
            return;
        }
        if (time.GetElapsedTime(looked) < BetweenLooks || !HasRoom())
        {
            throw refusal;
        }
        refusal = null;
        Log.HasRoom(logger, folder);
    }

    /// <summary>The answer to a change that was not written.</summary>
    public ApiError Refused(Exception e)
    {
        var isFull = DiskProblems.Classify(e) == DiskProblem.Full;
        refusal = isFull ? ApiError.DiskFull(folder) : ApiError.NotStored(folder, DiskProblems.GetReason(e));
        looked = time.GetTimestamp();
        Log.TakesNone(logger, isFull ? "disk full" : DiskProblems.GetReason(e), folder);
        return refusal;
    }

    private bool HasRoom()
    {
        looked = time.GetTimestamp();
        try
        {
            var how = new FileStreamOptions
            {
                Mode = FileMode.Create, Access = FileAccess.Write, BufferSize = 0, Options = FileOptions.DeleteOnClose,
            };
            using var file = new FileStream(path + ".room", how);
            file.Write(new byte[Little]);
            return true;
        }
        catch (Exception e) when (DiskProblems.IsDiskError(e))
        {
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error,
            Message = "The Kubernetes API rejects changes: {Why} ({Folder}). Reads still work; changes will "
            + "once the folder can be written again")]
        public static partial void TakesNone(ILogger logger, string why, string folder);

        [LoggerMessage(Level = LogLevel.Warning, Message = "The Kubernetes API accepts changes again: {Folder} can be written")]
        public static partial void HasRoom(ILogger logger, string folder);
    }
}
