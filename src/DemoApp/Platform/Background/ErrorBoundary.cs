using Microsoft.Extensions.Logging.Abstractions;

namespace DemoApp.Platform.Background;

/// <summary>
/// Keeps an unexpected exception inside the task or subscriber that threw it, and logs it with that name. A defect that repeats is logged
/// the 1st, 10th, 100th time and so on.
/// </summary>
internal sealed partial class ErrorBoundary(ILogger? logger)
{
    private readonly RepeatedProblems defects = new();

    /// <returns>False if the work threw.</returns>
    public bool Run(string task, Action work)
    {
        try
        {
            work();
            return true;
        }
        catch (Exception error)
        {
            Report(task, error);
            return false;
        }
    }

    /// <param name="ct">Once it is cancelled, an exception belongs to the shutdown and is not logged.</param>
    /// <returns>False if the work threw.</returns>
    public async Task<bool> RunAsync(string task, Func<Task> work, CancellationToken ct)
    {
        try
        {
            await work();
            return true;
        }
        catch (Exception error)
        {
            if (!ct.IsCancellationRequested)
            {
                Report(task, error);
            }
            return false;
        }
    }

    /// <summary>Raises an event. One subscriber's exception reaches neither the caller nor the other subscribers.</summary>
    /// <returns>False if a subscriber threw.</returns>
    public bool Notify(Action? subscribers) => NotifyEach(subscribers, subscriber => subscriber());

    /// <inheritdoc cref="Notify(Action)"/>
    public bool Notify<T>(Action<T>? subscribers, T value) => NotifyEach(subscribers, subscriber => subscriber(value));

    /// <inheritdoc cref="Notify(Action)"/>
    public bool Notify<T1, T2>(Action<T1, T2>? subscribers, T1 first, T2 second) =>
        NotifyEach(subscribers, subscriber => subscriber(first, second));

    /// <summary>Logs an unexpected exception that the caller has caught itself.</summary>
    public void Report(string task, Exception error)
    {
        var count = defects.Count($"{task} {error.GetType()} {error.StackTrace}");
        if (double.IsInteger(Math.Log10(count)))
        {
            LogFailed(logger ?? NullLogger.Instance, task, count, error);
        }
    }

    private bool NotifyEach<T>(T? subscribers, Action<T> call) where T : Delegate
    {
        var isHandled = true;
        foreach (var subscriber in Delegate.EnumerateInvocationList(subscribers))
        {
            try
            {
                call(subscriber);
            }
            catch (Exception error)
            {
                Report($"{subscriber.Method.DeclaringType?.Name}.{subscriber.Method.Name}", error);
                isHandled = false;
            }
        }
        return isHandled;
    }

    [LoggerMessage(LogLevel.Error, "Unexpected error in {Task} (occurrence {Count}). DemoApp goes on; please report this as a bug")]
    private static partial void LogFailed(ILogger logger, string task, long count, Exception error);
}
