using System.Net;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

public sealed class AppTestTests
{
    [Fact]
    public async Task Listen_BeyondLoopback_WarnsOfEachPort()
    {
        var options = new AppTestOptions([]) { Listen = IPAddress.Any, StartTimeout = TimeSpan.Zero };
        var (time, log) = (TimeProvider.System, new WireLog(TimeProvider.System));
        await using var server = new ExternalServer(new("127.0.0.1", FreePort.Next()));
        // The proxies are never started, so no port is opened.
        await using FaultProxy first = CreateProxy(0, 6390), second = CreateProxy(1, 6391);
        var lab = new TestLab(options, server, [first, second], new Dictionary<string, string>(), log, time);
        using var output = new StringWriter();

        await new AppTest(lab, new(options, default), output).RunAsync(TestContext.Current.CancellationToken);

        Assert.StartsWith("Warning: anybody who can reach 0.0.0.0:6390 or 0.0.0.0:6391 can run", $"{output}", StringComparison.Ordinal);

        FaultProxy CreateProxy(int cluster, int port) =>
            new(cluster, new(options.Listen, port), server, new(new(new('*', [], []))), _ => false, log, time);
    }
}
