using System.Collections.Concurrent;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Processes;

namespace DemoApp.Tester;

/// <summary>Runs one <c>--worker</c>, and starts it again whenever it exits, as systemd or Kubernetes would.</summary>
internal sealed class WorkerSupervisor : IAsyncDisposable
{
    private readonly TestLab lab;
    private readonly int number;
    private readonly ConcurrentQueue<WorkerExit> exits = new();
    private readonly CancellationTokenSource stop = new();
    private readonly Task running;
    private volatile ChildProcess? current;

    public WorkerSupervisor(TestLab lab, int number)
    {
        (this.lab, this.number) = (lab, number);
        running = RunAsync(stop.Token);
    }

    public IEnumerable<WorkerExit> Exits => exits;

    /// <summary>The id of its last process; null if the shell could not be started.</summary>
    public int? ProcessId => current?.Id;

    /// <summary>Prefers the output of the last process that exited, because its successor may not have printed the error yet.</summary>
    public string[] DescribeOutput() =>
        OutputTail.Quote($"{lab.Options.NameWorker(number)}'s", exits.LastOrDefault()?.Output ?? current?.GetOutput() ?? []);

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        try
        {
            await running;
        }
        catch (OperationCanceledException)
        {
            // The loop ends in no other way, unless the shell cannot be started.
        }
        stop.Dispose();
    }

    private async Task RunAsync(CancellationToken ct)
    {
        while (true)
        {
            await RunOnceAsync(ct);
            await Task.Delay(DeclaredWorker.RestartDelay, lab.Time, ct);
        }
    }

    private async Task RunOnceAsync(CancellationToken ct)
    {
        await using var process = lab.Start(StartInfo.ForShell(lab.Options.Workers[number - 1]), worker: number);
        current = process;
        await lab.WaitAsync(() => process.ExitCode is not null, TimeSpan.FromDays(1), ct);
        exits.Enqueue(new(number, lab.Log.Now, process.ExitCode!.Value, await process.ReadOutputAsync()));
    }
}
