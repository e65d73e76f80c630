using System.Net;
using DemoApp.Tester.Processes;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester;

/// <summary>What the application is tested against: a server, and a proxy in front of it for each cluster.</summary>
/// <param name="Variables">Further variables for the application's environment.</param>
internal sealed record TestLab(
    AppTestOptions Options, IRedisServer Server, IReadOnlyList<FaultProxy> Proxies, IReadOnlyDictionary<string, string> Variables,
    WireLog Log, TimeProvider Time)
{
    public static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>The address that the faults hit.</summary>
    public FaultProxy First => Proxies[0];

    /// <summary>Where a program on this machine reaches the proxies.</summary>
    public string Host => $"{(Options.Listen.Equals(IPAddress.Any) ? IPAddress.Loopback : Options.Listen)}";

    /// <summary>Starts a command with the lab's addresses in its environment.</summary>
    /// <param name="scenario">The scenario of a check; null for the application.</param>
    public ChildProcess Start(IReadOnlyList<string> command, Scenario? scenario = null)
    {
        var url = Options.Redis ?? new(Host, First.Port);
        var environment = new Dictionary<string, string?>(Variables!)
        {
            ["REDIS_URL"] = url.ToProxyUrl(Host, First.Port),
            ["REDIS_HOST"] = Host,
            ["REDIS_PORT"] = $"{First.Port}",
            ["REDIS_USERNAME"] = url.User,
            ["REDIS_PASSWORD"] = url.Password,
            ["REDIS_URLS"] = string.Join(',', Proxies.Select(proxy => url.ToProxyUrl(Host, proxy.Port))),
            ["ConnectionStrings__redis"] = url.ToConnectionString(Host, First.Port),
            ["DEMOAPP_SCENARIO"] = scenario?.Name,
        };
        return new(command, environment, adoptsOrphans: scenario is null, Time) { Secret = url.Password };
    }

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
}
