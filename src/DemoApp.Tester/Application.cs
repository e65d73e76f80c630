using System.Net.Sockets;
using DemoApp.Tester.Addresses;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Processes;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Servers;

namespace DemoApp.Tester;

/// <summary>The application under test: its process, its workers, and the requests to it.</summary>
internal sealed class Application(TestLab lab, TextWriter output) : IAsyncDisposable
{
    /// <summary>How long a port may stay taken, for example by a copy that the user has just stopped.</summary>
    private static readonly TimeSpan PortTimeout = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan StopTimeout = TimeSpan.FromMinutes(2);

    private List<WorkerSupervisor> workers = [];
    private ConnectionGuard? guard;

    /// <summary>Null before the first start, and without a command after <c>--</c>.</summary>
    public ChildProcess? Process { get; private set; }

    /// <summary>Each process gets a new one, without the cookies of the last.</summary>
    public RequestLoad Load { get; private set; } = new(lab.Options.Requests, lab.Log, lab.Time);

    public TimeSpan StartedAt { get; private set; }

    /// <summary>Whether a restart leaves Redis as it is, because the application would not write its seed data again.</summary>
    public bool KeepsData { get; set; }

    /// <summary>Whether its own address, and so its options, may be in a source that the test cannot read.</summary>
    public bool MayHaveReplacedOptions { get; private set; }

    /// <summary>Null unless its process has exited.</summary>
    public int? ExitCode => Process?.ExitCode;

    public IReadOnlyList<WorkerExit> WorkerExits => [.. workers.SelectMany(worker => worker.Exits)];

    private IEnumerable<Uri> LocalUrls =>
        lab.Options.Requests.Urls.Select(url => new Uri(RequestTemplate.Fill(url, 0))).Where(url => url.IsLoopback);

    /// <summary>Starts the processes. The caller stops the previous ones first.</summary>
    /// <exception cref="AppTestException">It cannot be started, or its port is taken.</exception>
    public async Task StartAsync(CancellationToken ct)
    {
        foreach (var url in LocalUrls)
        {
            // Otherwise the test would judge another program, such as a copy of the application that is still running.
            if (!await lab.WaitAsync(() => !IsListening(url), PortTimeout, ct))
            {
                throw new AppTestException($"Another program already listens at {url.Authority}. Stop it, or use another port.");
            }
        }
        var environments = lab.GetEnvironments().Values;
        guard ??= lab.CreateGuard(environments);
        MayHaveReplacedOptions = environments.All(environment => environment.MayReplaceUnseenOptions);
        StartedAt = lab.Log.Now;
        Load = new(lab.Options.Requests, lab.Log, lab.Time);
        Process = lab.Options.Command is [] ? null : lab.Start(StartInfo.ForApplication(lab.Options.Command));
        workers = [.. Enumerable.Range(1, lab.Options.Workers.Count).Select(number => new WorkerSupervisor(lab, number))];
    }

    /// <summary>Looks at the connections of the command, the workers and their descendants. Any thread may call it.</summary>
    /// <exception cref="AppTestException">One of them is connected to another Redis.</exception>
    public void CheckConnections()
    {
        HashSet<int> started = [.. workers.Select(worker => worker.ProcessId).Append(Process?.Id).OfType<int>()];
        if (OperatingSystem.IsLinux() && started.Count > 0)
        {
            guard?.Check(ProcessFamily.FindRunning(started, includesOrphans: true));
        }
    }

    /// <summary>Stops the processes, and usually empties a server that the test owns, so that the next start is like the first.</summary>
    /// <exception cref="AppTestException">The application keeps its port.</exception>
    public async Task PrepareRestartAsync(CancellationToken ct)
    {
        var emptiesRedis = lab.OwnsServer && !KeepsData;
        output.WriteLine(emptiesRedis ? "  Restarting the application on an empty Redis" : "  Restarting the application");
        // A request that is cut off could leave a lock behind, which the new process would wait for.
        await Load.StopAsync(ScenarioRunner.RunUp);
        await DisposeAsync();

        // A container is no child of its command, and may take much longer to stop.
        foreach (var url in LocalUrls.Where(IsListening))
        {
            output.WriteLine($"  Waiting up to {Wording.Format(StopTimeout)} for it to stop listening at {url.Authority}");
            if (!await lab.WaitAsync(() => !IsListening(url), StopTimeout, ct))
            {
                throw new AppTestException($"The application still listens at {url.Authority}. Its command must stop it on SIGTERM.");
            }
        }
        if (lab.Sentinel is { } group)
        {
            output.WriteLine("  Waiting for the Sentinels to agree");
            await group.HealAsync(ct);
        }
        if (emptiesRedis)
        {
            await ServerProbe.EmptyAsync(lab.Sentinel?.Server ?? lab.Server, lab.Time, ct);
        }
    }

    /// <summary>Returns the last lines of the command and of each worker.</summary>
    public async Task<string[]> DescribeOutputAsync()
    {
        var lines = Process is null ? [] : await Process.DescribeOutputAsync();
        return [.. lines, .. workers.SelectMany(worker => worker.DescribeOutput())];
    }

    public async ValueTask DisposeAsync()
    {
        await Load.DisposeAsync();
        await Task.WhenAll(workers.Select(worker => worker.DisposeAsync().AsTask()));
        workers = [];
        await (Process?.DisposeAsync() ?? default);
        Process = null;
    }

    private static bool IsListening(Uri url)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Connect(url.DnsSafeHost, url.Port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}
