using System.Net;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Proxy;

/// <summary>The first commands compile the proxy's and testdb's code. On a busy machine that outlasts an application's timeout.</summary>
internal static class WarmUp
{
    private static readonly string[] Commands =
        ["CLIENT SETINFO LIB-NAME demoapp", "RPUSH warm-up 1", "BLPOP warm-up 0.01", "BLPOP warm-up 0.01", "EVAL return(1) 0", "HELLO 3"];

    /// <summary>Sends commands through a proxy of its own. They leave no key, and a server of the user's gets only PING.</summary>
    public static async Task RunAsync(IRedisServer server, CommandFlags flags, int port, TimeProvider time, CancellationToken ct)
    {
        await using var proxy = new FaultProxy(0, new(IPAddress.Loopback, port), server, new(flags), _ => false, new(time), time);
        await proxy.SetModeAsync(ProxyMode.Serving, ct);
        var commands = (server is ExternalServer ? ["PING"] : Commands).Select(command => RespValue.EncodeCommand(command.Split(' ')));
        await ServerProbe.AskAsync(new ExternalServer(new("127.0.0.1", port)) { Password = server.Password }, [.. commands], time, ct);
    }
}
