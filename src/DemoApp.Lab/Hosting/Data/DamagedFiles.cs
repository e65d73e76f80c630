using DemoApp.Lab.Files;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting.Data;

/// <summary>Names a damaged file of a cluster in the log, and moves it aside, so that it is neither lost nor named again.</summary>
internal sealed partial class DamagedFiles(TimeProvider time, ILogger<DamagedFiles> logger)
{
    /// <param name="loss">Says what the lab lacks without the file.</param>
    public void SetAside(string path, string loss, Exception error)
    {
        if (DamagedFile.Backup(path, time.GetUtcNow()) is not { } copy)
        {
            Log.NotCopied(logger, path, loss, error.Message);
            return;
        }

        Log.Copied(logger, path, loss, copy, error.Message);
        File.Delete(path);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "{File} was damaged, so {Loss}. The damaged file was saved as {Copy}. {Reason}")]
        public static partial void Copied(ILogger logger, string file, string loss, string copy, string reason);

        [LoggerMessage(Level = LogLevel.Error, Message = "{File} is damaged, so {Loss}. It could not be copied. {Reason}")]
        public static partial void NotCopied(ILogger logger, string file, string loss, string reason);
    }
}
