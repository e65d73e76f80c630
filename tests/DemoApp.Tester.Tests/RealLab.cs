using System.Net;
using System.Runtime.CompilerServices;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Tests;

/// <summary>A real redis-server behind a proxy, in the test's own process.</summary>
internal static class RealLab
{
    private static readonly TimeProvider Time = TimeProvider.System;

    /// <param name="path">Relative to the folder of this project.</param>
    public static string GetSourcePath(string path) => Path.Combine(GetFolder(), path);

    /// <param name="port">The application gets it in the variable PORT.</param>
    public static async Task UseAsync(AppTestOptions options, int port, Func<TestLab, Task> use, CancellationToken ct)
    {
        var (program, folder, log) = (CondaTools.Find("redis-server"), Directory.CreateTempSubdirectory("demoapp-lab-"), new WireLog(Time));
        try
        {
            await using var server = new ServerProcess(program, FreePort.Next(), folder.FullName, Time);
            await server.StartAsync(ct);
            var flags = await ServerProbe.InspectAsync(server, null, Time, ct);
            await using var proxy = new FaultProxy(0, new(IPAddress.Loopback, FreePort.Next()), server, new(flags), _ => false, log, Time);
            await proxy.SetModeAsync(ProxyMode.Serving, ct);
            await use(new(options, server, [proxy], new Dictionary<string, string> { ["PORT"] = $"{port}" }, log, Time));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static string GetFolder([CallerFilePath] string file = "") => Path.GetDirectoryName(file)!;
}
