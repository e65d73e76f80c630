using System.Collections.Concurrent;
using System.Diagnostics;

namespace DemoApp.Bench.Running;

/// <summary>A server in a process of its own, with a temporary folder. Its output is saved in test-output/bench when it ends.</summary>
internal sealed class ServerProcess(string name) : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(2);
    private Process? process;

    public string Name => name;

    public string Folder { get; } = Directory.CreateTempSubdirectory("demoapp-bench-").FullName;

    public int Port { get; } = Ports.Free();

    public Uri Address => new($"http://127.0.0.1:{Port}");

    public int Id => process!.Id;

    public ConcurrentQueue<string> Output { get; } = new();

    /// <summary>Further variables of its environment.</summary>
    public Dictionary<string, string> Variables { get; } = [];

    public double PeakMegabytes
    {
        get
        {
            process!.Refresh();
            return process.PeakWorkingSet64 / (1024.0 * 1024);
        }
    }

    public double ResidentMegabytes
    {
        get
        {
            process!.Refresh();
            return process.WorkingSet64 / (1024.0 * 1024);
        }
    }

    public TimeSpan ProcessorTime
    {
        get
        {
            process!.Refresh();
            return process.TotalProcessorTime;
        }
    }

    /// <summary>Counts sockets, pipes and files. Loaded assemblies stay open for good and are left out.</summary>
    public int OpenFiles => new DirectoryInfo($"/proc/{Id}/fd").EnumerateFileSystemInfos()
        .Count(file => file.LinkTarget?.EndsWith(".dll", StringComparison.Ordinal) == false);

    public void Start(string[] command)
    {
        process?.Dispose();
        process = new();
        process.StartInfo = new(command[0], command[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = Folder,
            // The server must not find the user's own kubeconfig, settings or data.
            Environment = { ["HOME"] = Folder, ["XDG_DATA_HOME"] = null, ["KUBECONFIG"] = null },
        };
        foreach (var (variable, value) in Variables)
        {
            process.StartInfo.Environment[variable] = value;
        }
        process.OutputDataReceived += Record;
        process.ErrorDataReceived += Record;
        try
        {
            process.Start();
        }
        catch
        {
            process = null;
            throw;
        }
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    /// <summary>Polls every 10 ms, and throws if the process ends first.</summary>
    public async Task WaitUntilAsync(string what, Func<Task<bool>> condition, CancellationToken ct)
    {
        var watch = Stopwatch.StartNew();
        while (!await condition())
        {
            if (process!.HasExited || watch.Elapsed > StartTimeout)
            {
                throw new TimeoutException($"{Name} {(process.HasExited ? "ended" : "timed out")} while waiting for {what}.");
            }
            await Runs.WaitAsync(0.01, ct);
        }
    }

    public async Task WaitForPageAsync(string path, CancellationToken ct)
    {
        using var http = new HttpClient { BaseAddress = Address };
        await WaitUntilAsync($"status 200 at {path}", async () =>
        {
            try
            {
                using var response = await http.GetAsync(path, ct);
                return response.IsSuccessStatusCode;
            }
            catch (HttpRequestException)
            {
                return false;
            }
        }, ct);
    }

    public async Task KillAsync()
    {
        if (process is not null)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        process?.Dispose();
        var logs = Directory.CreateDirectory(Path.Combine(Repository.Root, "test-output", "bench")).FullName;
        await File.WriteAllLinesAsync(Path.Combine(logs, $"{Name.Replace(' ', '-')}-{Port}.log"), Output);
        Directory.Delete(Folder, recursive: true);
    }

    private void Record(object sender, DataReceivedEventArgs line)
    {
        if (line.Data is not null)
        {
            Output.Enqueue(line.Data);
        }
    }
}
