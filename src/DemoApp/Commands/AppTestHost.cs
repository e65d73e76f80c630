using System.Net.Security;
using System.Runtime.InteropServices;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Files;
using DemoApp.Platform.Loopback;
using DemoApp.Tester;
using DemoApp.Tester.Output;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Sentinel;
using DemoApp.Tester.Servers;
using DemoApp.Tester.Wire;

namespace DemoApp.Commands;

/// <summary>
/// Runs <c>demoapp test</c> in a temporary folder and on free ports. It reads no settings, so it never reaches a real cluster.
/// </summary>
internal static class AppTestHost
{
    private static readonly TimeProvider Time = TimeProvider.System;

    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(AppTestOptions options)
    {
        LoopbackProxyBypass.Install();
        using var stop = new CancellationTokenSource();
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, Stop);
        var report = new TestReport(options, Time.GetUtcNow());
        await CatchAsync(() => TestAsync(report, stop.Token));
        await CatchAsync(() => SaveAsync(report));
        TextReport.WriteResults(report, Console.Out, Console.Error);
        return report.ExitCode;

        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = true;
            stop.Cancel();
        }

        // An unhandled exception would end the process with a code that reads as a verdict.
        async Task CatchAsync(Func<Task> work)
        {
            try
            {
                await work();
            }
            catch (Exception e)
            {
                report.Error = stop.IsCancellationRequested ? "Interrupted." : DescribeError(e);
            }
        }
    }

    /// <summary>Only an unexpected exception is shown with its stack trace.</summary>
    private static string DescribeError(Exception error)
    {
        var isExpected = error is AppTestException or IOException or UnauthorizedAccessException or LabConfigurationException;
        return isExpected ? error.Message : $"{error}";
    }

    private static async Task TestAsync(TestReport report, CancellationToken ct)
    {
        var data = Directory.CreateTempSubdirectory("demoapp-test-");
        try
        {
            await using var lab = new StandaloneLab(data.FullName, Time);
            var directory = Path.Combine(data.FullName, "server");
            if (report.Options.UsesSentinel)
            {
                await TestOnSentinelsAsync(report, lab, directory, ct);
            }
            else
            {
                await TestOnServerAsync(report, lab, directory, ct);
            }
        }
        finally
        {
            data.Delete(recursive: true);
        }
    }

    private static async Task TestOnServerAsync(TestReport report, StandaloneLab lab, string directory, CancellationToken ct)
    {
        var options = report.Options;
        await using IRedisServer server = options switch
        {
            { Redis: { } url } => new ExternalServer(url, options.Authorities),
            { Server: { } program } => new ServerProcess(program, lab.Ports[2], directory, Time) { Password = options.Password },
            _ => new TestdbServer(lab, options.Password),
        };
        report.Server = server.Name;
        Console.WriteLine(options.Redis is null ? $"Starting {report.Server}" : $"Using {report.Server}");
        await server.StartAsync(ct);
        var flags = await ServerProbe.InspectAsync(server, options.Redis, Time, ct);
        if (options.ListensBeyondLoopback)
        {
            await ServerProbe.RequirePasswordAsync(server, Time, ct);
        }
        await WarmUp.RunAsync(server, flags, lab.Ports[1], Time, ct);

        var log = new WireLog(Time) { Ignored = options.Ignored };
        var certificate = options.UsesTls ? SslStreamCertificateContext.Create(lab.Certificate, null, offline: true) : null;
        await using FaultProxy first = CreateProxy(0, options.Port ?? lab.Ports[0]), second = CreateProxy(1, lab.Ports[1]);
        FaultProxy[] proxies = [first, second];
        await Task.WhenAll(proxies.Select(proxy => proxy.SetModeAsync(ProxyMode.Serving, ct)));
        lab.StartAvailabilityApi(cluster => (proxies[cluster].Port, IsAvailable(proxies[cluster].Mode)));
        var variables = GetRestApiVariables(lab).Concat(options.UsesTls ? TlsTrust.CreateVariables(lab.CaFile) : []).ToDictionary();
        await new AppTest(new(options, server, proxies, variables, log, Time), report, Console.Out).RunAsync(ct);

        static bool IsAvailable(ProxyMode mode) => mode is not (ProxyMode.Refusing or ProxyMode.Silent or ProxyMode.Loading);

        FaultProxy CreateProxy(int cluster, int port) =>
            new(cluster, new(options.Listen, port), server, new(flags), StandaloneLab.TryDropPackets, log, Time)
            {
                Certificate = certificate,
                WorkerPorts = cluster == 0 ? [.. lab.Ports.TakeLast(options.Workers.Count)] : [],
            };
    }

    private static async Task TestOnSentinelsAsync(TestReport report, StandaloneLab lab, string directory, CancellationToken ct)
    {
        var options = report.Options;
        var log = new WireLog(Time) { Ignored = options.Ignored };
        var program = options.Server ?? "redis-server";
        int[] ports = [options.Port ?? lab.Ports[0], .. lab.Ports.Skip(1)];
        await using var group = new SentinelGroup(program, ports, directory, StandaloneLab.TryDropPackets, log, Time)
        {
            MasterName = options.MasterName,
        };
        report.Server = $"{Path.GetFileName(program)} as a master, a replica and three Sentinels";
        Console.WriteLine($"Starting {report.Server}");
        await group.StartAsync(ct);
        var testLab = new TestLab(options, group.Server, group.Sentinels, new Dictionary<string, string>(), log, Time) { Sentinel = group };
        await new AppTest(testLab, report, Console.Out).RunAsync(ct);
    }

    private static async Task SaveAsync(TestReport report)
    {
        if (report.Options.JUnitFile is { } junit)
        {
            // XDocument.Save would write a byte order mark, which some XML parsers reject.
            await File.WriteAllTextAsync(junit, $"{JUnitReport.Create(report)}\n");
        }
        if (report.Options.ReportFile is { } html)
        {
            var webRoot = Path.Combine(AppFolders.Find(AppContext.BaseDirectory).Root, "wwwroot");
            await File.WriteAllTextAsync(html, await TestReportModel.RenderAsync(report, webRoot));
        }
    }

    private static Dictionary<string, string> GetRestApiVariables(StandaloneLab lab) => new()
    {
        ["REDIS_API_URLS"] = string.Join(',', lab.RestApis.Select(url => url.GetLeftPart(UriPartial.Authority))),
        ["REDIS_API_USER"] = LabAddresses.InitialRestApiUser,
        ["REDIS_API_PASSWORD"] = LabAddresses.InitialRestApiPassword,
        ["REDIS_API_CA_FILE"] = lab.CaFile,
    };

    private sealed class TestdbServer(StandaloneLab lab, string? password) : IRedisServer
    {
        public string Name => "testdb";

        public bool IsReplicated => true;

        public string? Password => password;

        public Task StartAsync(CancellationToken ct) => lab.StartTestdbAsync(password, ct);

        public Task<Stream> ConnectAsync(int cluster, CancellationToken ct) =>
            new ExternalServer(new("127.0.0.1", lab.GetTestdb(cluster).Port)).ConnectAsync(cluster, ct);

        public async Task RestartAsync(bool losesData, CancellationToken ct)
        {
            await lab.RestartTestdbAsync(0, ct);
            if (losesData)
            {
                await ServerProbe.EmptyAsync(this, Time, ct);
            }
        }

        public ValueTask DisposeAsync() => default;
    }
}
