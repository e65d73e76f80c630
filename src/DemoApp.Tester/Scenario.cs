using DemoApp.Tester.Proxy;

namespace DemoApp.Tester;

/// <summary>One failure that an application is tested with.</summary>
/// <param name="Name">Its name on the command line.</param>
/// <param name="Steps">Returns the modes that the first cluster's address goes through, each with its duration.</param>
internal sealed record Scenario(string Name, string Description, Func<AppTestOptions, (ProxyMode Mode, TimeSpan Duration)[]> Steps)
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public static Scenario Outage { get; } = new("outage", "Redis refuses connections, goes silent, and is repaired", GetOutageSteps)
    {
        IsDefault = true,
        FlushesScripts = true,
    };

    public static Scenario NodeFailure { get; } =
        new("node-failure", "the node that serves Redis dies, and another takes over", _ => [(ProxyMode.Refusing, Second)])
        {
            IsDefault = true,
        };

    public static Scenario DeadConnections { get; } =
        new("dead-connections", "open connections never answer again, and new ones work", _ => [(ProxyMode.DeadConnections, default)])
        {
            IsDefault = true,
            IsPermanent = true,
        };

    public static Scenario Slow { get; } =
        new("slow", "every response takes 100 ms longer", options => [(ProxyMode.Slow, GetHoldTime(options))]);

    public static Scenario ReadOnly { get; } =
        new("readonly", "open connections reach a replica, and new ones the primary", _ => [(ProxyMode.ReadOnly, default)])
        {
            IsPermanent = true,
        };

    public static Scenario Restart { get; } = new(
        "restart", "Redis restarts, loads its data, and has lost its scripts",
        _ => [(ProxyMode.Refusing, Second / 2), (ProxyMode.Loading, Second)])
    {
        FlushesScripts = true,
    };

    public static Scenario Failover { get; } = new(
        "failover", "the first cluster stays down, and the application must use the second",
        options => [(ProxyMode.Refusing, Second), (ProxyMode.Silent, GetHoldTime(options))])
    {
        IsPermanent = true,
    };

    /// <summary>By default it outlasts the 5 s for which StackExchange.Redis retries its first connection.</summary>
    public static Scenario ColdStart { get; } =
        new("cold-start", "the application starts while Redis is down", options => [(ProxyMode.Refusing, options.Outage ?? (7 * Second))]);

    public static IReadOnlyList<Scenario> All { get; } =
        [Outage, NodeFailure, DeadConnections, Slow, ReadOnly, Restart, Failover, ColdStart];

    public bool IsDefault { get; private init; }

    /// <summary>
    /// Whether the last step lasts, so that the application must recover during the fault. Its time then counts from the start.
    /// </summary>
    public bool IsPermanent { get; private init; }

    public bool FlushesScripts { get; private init; }

    /// <summary>A fault outlasts <c>--max-wait</c>, so that a request without a timeout must exceed that limit.</summary>
    private static TimeSpan GetHoldTime(AppTestOptions options) => options.MaxWait + Second;

    private static (ProxyMode, TimeSpan)[] GetOutageSteps(AppTestOptions options)
    {
        var length = options.Outage ?? (Second + GetHoldTime(options));
        var silence = length >= Second + GetHoldTime(options) ? GetHoldTime(options) : length * 0.75;
        return [(ProxyMode.Refusing, length - silence), (ProxyMode.Silent, silence)];
    }
}
