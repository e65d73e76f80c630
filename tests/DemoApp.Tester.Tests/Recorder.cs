using System.Net;
using System.Runtime.CompilerServices;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Tests;

/// <summary>Records an application of tests/libraries/verdicts.py in one scenario, on a real redis-server.</summary>
internal static class Recorder
{
    private static readonly TimeProvider Time = TimeProvider.System;

    public static string GetSourcePath(string path, [CallerFilePath] string caller = "") =>
        Path.Combine(Path.GetDirectoryName(caller)!, path);

    /// <param name="options">Its command has only the arguments of verdicts.py, and its URL no port.</param>
    public static async Task<Recording> RecordAsync(AppTestOptions options, CancellationToken ct)
    {
        var (folder, port, log) = (Directory.CreateTempSubdirectory("demoapp-recording-"), FreePort.Next(), new WireLog(Time));
        options = options with
        {
            Command = [CondaTools.Find("python3"), GetSourcePath("../libraries/verdicts.py"), .. options.Command],
            Requests = new([.. options.Requests.Urls.Select(url => url.Replace("app", $"127.0.0.1:{port}", StringComparison.Ordinal))]),
        };
        try
        {
            await using var server = new ServerProcess(CondaTools.Find("redis-server"), FreePort.Next(), folder.FullName, Time);
            await server.StartAsync(ct);
            var flags = await ServerProbe.InspectAsync(server, null, Time, ct);
            await using var proxy = new FaultProxy(0, new(IPAddress.Loopback, FreePort.Next()), server, new(flags), _ => false, log, Time);
            await proxy.SetModeAsync(ProxyMode.Serving, ct);
            return await RunAsync(new(options, server, [proxy], new Dictionary<string, string> { ["PORT"] = $"{port}" }, log, Time), ct);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<Recording> RunAsync(TestLab lab, CancellationToken ct)
    {
        await using var application = new Application(lab);
        await application.StartAsync(ct);
        try
        {
            var baseline = await new Learner(lab, application).LearnAsync(null, ct);
            // The replay polls at other moments, so its watch may end a little later.
            await Task.Delay(TimeSpan.FromSeconds(1), Time, ct);
            var seen = (await new ScenarioRunner(lab, application).RunAsync(lab.Options.Scenarios[0], baseline, ct)).Seen!;
            return new(seen.ReturnedAt, lab.Log.Now, seen.Modes, lab.Log.Read(default), application.Load.Read(default));
        }
        catch (AppTestException)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), Time, ct);
            return new(default, lab.Log.Now, [], lab.Log.Read(default), application.Load.Read(default));
        }
    }
}
