using DemoApp.Tester.Learning;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>
/// A framework that manages its own connections, so that its client's settings do not apply or do harm. The applications in
/// tests/libraries/frameworks run with exactly these settings. Null means that none is known to help.
/// </summary>
/// <param name="Client">The library that it ran on; null if that reports no name.</param>
/// <param name="IsUsed">Recognises it by an activity.</param>
/// <param name="Timeout">Limits how long a request waits.</param>
/// <param name="Reconnect">Makes it reconnect soon after the database returns.</param>
/// <param name="DeadConnections">Makes it replace a connection that never responds.</param>
internal sealed record Framework(
    string Name, string? Client, Func<Activity, bool> IsUsed, string? Timeout, string? Reconnect, string? DeadConnections)
{
    public static IReadOnlyList<Framework> All { get; } =
    [
        new("BullMQ", "ioredis", activity => activity.Command is "BZPOPMIN"
            && activity.Target.EndsWith(":marker", StringComparison.Ordinal),
            // A Worker blocks for up to 10 s while jobs are delayed, so its connection gets no timeout.
            Timeout: "commandTimeout: 1000, socketTimeout: 1000 for the Queue, but not for the Worker",
            Reconnect: "retryStrategy: () => 250",
            DeadConnections: null),
        new("socket.io", "ioredis", activity => activity.Kind == ActivityKind.Subscription
            && activity.Target.Contains("-request#/", StringComparison.Ordinal),
            Timeout: "commandTimeout: 1000, socketTimeout: 1000",
            Reconnect: "retryStrategy: () => 250",
            DeadConnections: "socketTimeout: 1000 for both clients of the adapter, and call subClient.ping() every second"),
        // Celery's queues with a priority have these two control characters in their names, which an activity shows as question marks.
        new("Celery", "redis-py", activity => activity.Command is "BRPOP" && activity.Target.Contains("??*", StringComparison.Ordinal),
            Timeout: """broker_transport_options={"socket_timeout": 1.2, "max_retries": 0}, task_publish_retry=False""",
            Reconnect: null,
            DeadConnections: null),
        new("Sidekiq", null, activity => activity.Command is "BRPOP" && activity.Target.StartsWith("queue:", StringComparison.Ordinal),
            // Its client adds the timeout of BRPOP to this one.
            Timeout: "network_timeout: 1",
            Reconnect: null,
            DeadConnections: "network_timeout: 1"),
        // RQ sets the timeout of its worker's connection itself, and has no setting for its retry delays.
        new("RQ", "redis-py", activity => activity.Kind == ActivityKind.BlockingRead
            && activity.Target.StartsWith("rq:queue:", StringComparison.Ordinal),
            Timeout: "socket_timeout=1, retry=Retry(NoBackoff(), 0) for the Queue's connection",
            Reconnect: null,
            DeadConnections: null),
    ];

    public static Framework? Find(Baseline baseline) =>
        All.FirstOrDefault(framework => baseline.Expectations.Any(expected => framework.IsUsed(expected.Activity)));
}
