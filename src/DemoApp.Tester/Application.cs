using System.Net.Sockets;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Processes;
using DemoApp.Tester.Requests;

namespace DemoApp.Tester;

/// <summary>The application under test: its process, its workers, and the requests to it.</summary>
internal sealed class Application(TestLab lab) : IAsyncDisposable
{
    /// <summary>How long a port may stay taken, for example by the copy that was just stopped.</summary>
    private static readonly TimeSpan PortTimeout = TimeSpan.FromSeconds(5);

    private List<WorkerSupervisor> workers = [];

    /// <summary>Null before the first start, and without a command after <c>--</c>.</summary>
    public ChildProcess? Process { get; private set; }

    /// <summary>Each process gets a new one, without the cookies of the last.</summary>
    public RequestLoad Load { get; private set; } = new(lab.Options.Requests, lab.Log, lab.Time);

    public TimeSpan StartedAt { get; private set; }

    /// <summary>Null unless its process has exited.</summary>
    public int? ExitCode => Process?.ExitCode;

    public IReadOnlyList<WorkerExit> WorkerExits => [.. workers.SelectMany(worker => worker.Exits)];

    /// <summary>Starts the processes. The caller stops the previous ones first.</summary>
    /// <exception cref="AppTestException">It cannot be started, or its port is taken.</exception>
    public async Task StartAsync(CancellationToken ct)
    {
        foreach (var url in lab.Options.Requests.Urls.Select(url => new Uri(RequestTemplate.Fill(url, 0))).Where(url => url.IsLoopback))
        {
            // Otherwise the test would judge another program, such as a copy of the application that is still running.
            if (!await lab.WaitAsync(() => !IsListening(url), PortTimeout, ct))
            {
                throw new AppTestException($"Another program already listens at {url.Authority}. Stop it, or use another port.");
            }
        }
        StartedAt = lab.Log.Now;
        Load = new(lab.Options.Requests, lab.Log, lab.Time);
        Process = lab.Options.Command is [] ? null : lab.Start(lab.Options.Command);
        workers = [.. Enumerable.Range(1, lab.Options.Workers.Count).Select(number => new WorkerSupervisor(lab, number))];
    }

    /// <summary>Returns the last lines of the command and of each worker.</summary>
    public async Task<string[]> DescribeOutputAsync()
    {
        var output = Process is null ? [] : await Process.DescribeOutputAsync();
        return [.. output, .. workers.SelectMany(worker => worker.DescribeOutput())];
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
