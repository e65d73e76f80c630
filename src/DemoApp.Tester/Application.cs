using System.Net.Sockets;
using DemoApp.Tester.Processes;
using DemoApp.Tester.Verdicts;

namespace DemoApp.Tester;

/// <summary>The application under test: its process, and the requests to it.</summary>
internal sealed class Application(TestLab lab) : IAsyncDisposable
{
    /// <summary>How long a port may stay taken, for example by the copy that was just stopped.</summary>
    private static readonly TimeSpan PortTimeout = TimeSpan.FromSeconds(5);

    private RequestLoad? load;

    /// <summary>Null before the first start.</summary>
    public ChildProcess? Process { get; private set; }

    public TimeSpan StartedAt { get; private set; }

    /// <summary>Starts the process. The caller stops the previous one first.</summary>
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
        Process = lab.Start(lab.Options.Command);
    }

    public void StartLoad() => load ??= new(lab.Options.Requests, lab.Log, lab.Time);

    /// <inheritdoc cref="RequestLoad.Read"/>
    public IReadOnlyList<RequestSample> ReadRequests(TimeSpan since) => load?.Read(since) ?? [];

    /// <param name="timeout">How long to wait for the requests that are under way.</param>
    public async Task StopLoadAsync(TimeSpan timeout)
    {
        if (load is { } stopping)
        {
            load = null;
            await Task.WhenAny(stopping.DrainAsync(), Task.Delay(timeout, lab.Time));
            await stopping.DisposeAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await StopLoadAsync(TimeSpan.Zero);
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
