namespace DemoApp.Kubernetes.Watches;

/// <summary>Logs the failure of one watch once, however often the watch retries, and then its recovery.</summary>
internal sealed partial class WatchLog(ILogger logger, string cluster, string resource)
{
    private LogLevel? loggedLevel;

    public void Failed(WatchError error, Exception exception)
    {
        // Some permissions are optional, and the probe already reports what fails for all watches at once.
        var isExpected = error.IsForbidden || exception is HttpRequestException or ApiAnswerException { Unauthorized: true };
        var level = isExpected ? LogLevel.Information : LogLevel.Warning;
        if (loggedLevel is null || level > loggedLevel)
        {
            loggedLevel = level;
            Log.Failed(logger, level, cluster, error.Verb, resource, error.Message);
        }
    }

    public void Succeeded()
    {
        // The recovery has the failure's level, so that a log has both or neither.
        if (loggedLevel is { } level)
        {
            loggedLevel = null;
            Log.Recovered(logger, level, cluster, resource);
        }
    }

    public void Malformed(string name, string reason) => Log.Malformed(logger, cluster, resource, PlainText.Of(name), PlainText.Of(reason));

    private static partial class Log
    {
        [LoggerMessage(Message = "{Cluster}: cannot {Verb} {Resource}, retrying: {Reason}")]
        public static partial void Failed(ILogger logger, LogLevel level, string cluster, string verb, string resource, string reason);

        [LoggerMessage(Message = "{Cluster}: the watch of {Resource} has recovered")]
        public static partial void Recovered(ILogger logger, LogLevel level, string cluster, string resource);

        [LoggerMessage(Level = LogLevel.Warning, Message = "{Cluster}: {Resource}/{Name} is malformed; ignoring its fields: {Reason}")]
        public static partial void Malformed(ILogger logger, string cluster, string resource, string name, string reason);
    }
}
