using System.Diagnostics;
using System.Net;
using DemoApp.Tester.Addresses;
using DemoApp.Tester.Processes;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Sentinel;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester;

/// <summary>What the application is tested against: a server, and a proxy in front of it for each cluster.</summary>
/// <param name="Proxies">The addresses that the application is given: the clusters', or the Sentinels'.</param>
/// <param name="Variables">Further variables for the application's environment.</param>
internal sealed record TestLab(
    AppTestOptions Options, IRedisServer Server, IReadOnlyList<FaultProxy> Proxies, IReadOnlyDictionary<string, string> Variables,
    WireLog Log, TimeProvider Time)
{
    public static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>Null without <c>--sentinel</c>.</summary>
    public SentinelGroup? Sentinel { get; init; }

    /// <summary>The address that the faults hit: the first cluster's, or the master's.</summary>
    public FaultProxy First => Sentinel?.Master ?? Proxies[0];

    /// <summary>The test never deletes anything on a server of the user's.</summary>
    public bool OwnsServer => Server is not ExternalServer;

    /// <summary>Where the application looks for Redis first.</summary>
    public int Port => Proxies[0].Port;

    /// <summary>Where a program on this machine reaches the proxies.</summary>
    public string Host => $"{(Options.Listen.Equals(IPAddress.Any) ? IPAddress.Loopback : Options.Listen)}";

    /// <summary>Starts a command with the lab's addresses in its environment.</summary>
    /// <param name="scenario">The scenario of a check; null for the application.</param>
    /// <param name="worker">The number of a <c>--worker</c>, which gets its own port if the proxy has one for it.</param>
    public ChildProcess Start(ProcessStartInfo command, Scenario? scenario = null, int worker = 0)
    {
        var address = GetAddress(worker);
        var others = new Dictionary<string, string?>(Variables!)
        {
            ["REDIS_USERNAME"] = address.Server.User,
            ["REDIS_PASSWORD"] = address.Server.Password,
            ["REDIS_SENTINEL_MASTER"] = Options.UsesSentinel ? Options.MasterName : null,
            ["DEMOAPP_SCENARIO"] = scenario?.Name,
            // MSBuild's server and nodes would be stopped with the command, also while another build of the user's runs in them.
            ["DOTNET_CLI_USE_MSBUILD_SERVER"] = "0",
            ["MSBUILDDISABLENODEREUSE"] = "1",
        };
        var environment = others.Where(variable => variable.Value is not null).ToDictionary();
        foreach (var (name, value) in new CommandEnvironment(command, address).GetValues())
        {
            environment[name] = value;
        }
        // An orphan does not tell whose it is, so the restart of a worker must leave those of the main command alone.
        var adoptsOrphans = scenario is null && (worker == 0 || Options.Command is []);
        return new(command, environment, adoptsOrphans, Time, address.Server.Password);
    }

    /// <summary>Returns what <see cref="Start"/> would give a command, without starting it.</summary>
    /// <exception cref="AppTestException">The command may use another Redis, or one of its files cannot be read.</exception>
    public CommandEnvironment GetEnvironment(ProcessStartInfo command, int worker = 0) => new(command, GetAddress(worker));

    /// <summary>Returns the same for the command, at 0, and for each worker, at its number.</summary>
    public SortedDictionary<int, CommandEnvironment> GetEnvironments()
    {
        SortedDictionary<int, CommandEnvironment> environments = [];
        if (Options.Command is not [])
        {
            environments[0] = GetEnvironment(StartInfo.ForApplication(Options.Command));
        }
        foreach (var (index, worker) in Options.Workers.Index())
        {
            environments[index + 1] = GetEnvironment(StartInfo.ForShell(worker), index + 1);
        }
        return environments;
    }

    public ConnectionGuard CreateGuard(IReadOnlyCollection<CommandEnvironment> environments) => new(
        new(Options.Listen, [.. Proxies.SelectMany(proxy => proxy.WorkerPorts.Append(proxy.Port))]),
        allowed: new([.. environments.SelectMany(environment => environment.AllowedServers)]),
        replaced: new([.. environments.SelectMany(environment => environment.ReplacedServers)]));

    /// <returns>Whether the condition came true before the timeout.</returns>
    public async Task<bool> WaitAsync(Func<bool> condition, TimeSpan timeout, CancellationToken ct)
    {
        var deadline = Log.Now + timeout;
        while (!condition())
        {
            var left = deadline - Log.Now;
            if (left <= TimeSpan.Zero)
            {
                return false;
            }
            await Task.Delay(left < PollInterval ? left : PollInterval, Time, ct);
        }
        return true;
    }

    private TestAddress GetAddress(int worker)
    {
        var port = worker > 0 && Proxies[0].WorkerPorts is not [] ? Proxies[0].WorkerPorts[worker - 1] : Port;
        return new(Options, Host, [port, .. Proxies.Skip(1).Select(proxy => proxy.Port)]);
    }
}
