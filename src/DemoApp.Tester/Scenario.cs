using DemoApp.Tester.Clients;
using DemoApp.Tester.Proxy;

namespace DemoApp.Tester;

/// <summary>One failure that an application is tested with. Other files ask for its properties, and never for its name.</summary>
/// <param name="Name">Its name on the command line.</param>
/// <param name="Steps">Returns the modes that the first cluster's address goes through, each with its duration.</param>
internal sealed record Scenario(string Name, string Description, Func<AppTestOptions, (ProxyMode Mode, TimeSpan Duration)[]> Steps)
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public static IReadOnlyList<Scenario> All { get; } =
    [
        new("outage", "Redis refuses connections, goes silent, and is repaired", GetOutageSteps)
        {
            IsDefault = true,
            FlushesScripts = true,
            UsesOutageOption = true,
        },
        new("node-failure", "the node that serves Redis dies, and another takes over", _ => [(ProxyMode.Refusing, Second)])
        {
            IsDefault = true,
        },
        new("dead-connections", "open connections never answer again, and new ones work", _ => [(ProxyMode.DeadConnections, default)])
        {
            IsDefault = true,
            IsPermanent = true,
            KeepsMaster = true,
        },
        new("slow", "every response takes 100 ms longer", options => [(ProxyMode.Slow, GetHoldTime(options))]) { KeepsMaster = true },
        new("readonly", "open connections reach a replica, and new ones the primary", _ => [(ProxyMode.ReadOnly, default)])
        {
            IsPermanent = true,
            KeepsMaster = true,
        },
        new("restart", "Redis restarts, loads its data, and has lost its scripts",
            _ => [(ProxyMode.Refusing, Second / 2), (ProxyMode.Loading, Second)])
        {
            FlushesScripts = true,
            RestartsServer = true,
        },
        new("failover", "the first cluster stays down, and the application must use the second",
            options => [(ProxyMode.Refusing, Second), (ProxyMode.Silent, GetHoldTime(options))])
        {
            IsPermanent = true,
            NeedsSecondCluster = true,
        },
        new("cold-start", "the application starts while Redis is down", options => [(ProxyMode.Refusing, options.Outage ?? (7 * Second))])
        {
            StartsApplication = true,
            UsesOutageOption = true,
        },
        new("data-loss", "Redis restarts empty: keys, consumer groups and scripts are gone", _ => [(ProxyMode.Refusing, Second)])
        {
            RunsOnlyByName = true,
            FlushesScripts = true,
            RestartsServer = true,
            LosesData = true,
        },
        new("out-of-memory", "commands that need memory get OOM for a while", options => [(ProxyMode.OutOfMemory, GetHoldTime(options))])
        {
            RunsOnlyByName = true,
            KeepsMaster = true,
        },
        new("demotion", "the primary becomes a replica, and its address moves 2 s later",
            _ => [(ProxyMode.Demoted, 2 * Second), (ProxyMode.ReadOnly, default)])
        {
            RunsOnlyByName = true,
            IsPermanent = true,
            CountsFromLastStep = true,
        },
        CreateFailover("master-down", "the master refuses all connections, and the Sentinels promote the replica", ProxyMode.Refusing),
        CreateFailover("master-hangs", "open and new connections to the master stay silent", ProxyMode.Hung),
        CreateFailover("sentinel-hangs", "the first Sentinel is silent, and then the master goes down", ProxyMode.Refusing) with
        {
            HangsSentinel = true,
        },
        CreateFailover("switchover", "SENTINEL FAILOVER; the old master takes writes for ten more seconds", ProxyMode.Serving) with
        {
            IsDefault = false,
            IsSwitchover = true,
        },
    ];

    public bool IsDefault { get; private init; }

    /// <summary><c>--scenario all</c> leaves out later additions, so that an upgrade fails no pipeline.</summary>
    public bool RunsOnlyByName { get; private init; }

    /// <summary>
    /// Whether the last step lasts, so that the application must recover during the fault. Its time then counts from the start.
    /// </summary>
    public bool IsPermanent { get; private init; }

    /// <summary>Whether a permanent fault leaves no way to recover before its last step, so that the time counts from there.</summary>
    public bool CountsFromLastStep { get; private init; }

    public bool UsesOutageOption { get; private init; }

    public bool FlushesScripts { get; private init; }

    /// <summary>Whether the server restarts during the first step.</summary>
    public bool RestartsServer { get; private init; }

    public bool LosesData { get; private init; }

    /// <summary>Whether the application is stopped before the fault, and started during it.</summary>
    public bool StartsApplication { get; private init; }

    public bool NeedsSecondCluster { get; private init; }

    /// <summary>Whether it needs <c>--sentinel</c>, and ends with a new master. Its time counts from the switch.</summary>
    public bool FailsOver { get; private init; }

    /// <summary>Whether the Sentinels do not notice its fault, so that it also runs with <c>--sentinel</c>.</summary>
    public bool KeepsMaster { get; private init; }

    public bool HangsSentinel { get; private init; }

    public bool IsSwitchover { get; private init; }

    /// <summary>A cold start must outlast the client's first attempts to connect, or it would pass one that then gives up.</summary>
    public (ProxyMode Mode, TimeSpan Duration)[] GetSteps(AppTestOptions options, ClientLibrary library) =>
        Steps(StartsApplication ? options with { Outage = options.Outage ?? library.ColdStartOutage } : options);

    public static IReadOnlyList<Scenario> GetDefaults(bool withSentinel) => [.. GetAll(withSentinel).Where(scenario => scenario.IsDefault)];

    /// <summary>Returns what <c>--scenario all</c> stands for.</summary>
    public static IEnumerable<Scenario> GetAll(bool withSentinel) =>
        All.Where(scenario => scenario.FailsOver == withSentinel && !scenario.RunsOnlyByName);

    private static Scenario CreateFailover(string name, string description, ProxyMode master) =>
        new(name, description, _ => [(master, default)]) { IsDefault = true, IsPermanent = true, FailsOver = true };

    /// <summary>A fault outlasts <c>--max-wait</c>, so that a request without a timeout must exceed that limit.</summary>
    private static TimeSpan GetHoldTime(AppTestOptions options) => options.MaxWait + Second;

    private static (ProxyMode, TimeSpan)[] GetOutageSteps(AppTestOptions options)
    {
        var length = options.Outage ?? (Second + GetHoldTime(options));
        var silence = length >= Second + GetHoldTime(options) ? GetHoldTime(options) : length * 0.75;
        return [(ProxyMode.Refusing, length - silence), (ProxyMode.Silent, silence)];
    }
}
