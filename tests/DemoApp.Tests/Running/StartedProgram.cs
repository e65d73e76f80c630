using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Tests.Running;

/// <summary>Runs the program's own Main in this process, and gets at the host it builds.</summary>
internal sealed class StartedProgram : IAsyncDisposable, IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    /// <summary>Tests run beside each other: each is told of its own host only.</summary>
    private static readonly AsyncLocal<StartedProgram?> Current = new();
    private readonly TaskCompletionSource<IHost> built = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<IDisposable> subscriptions = [];
    private readonly Task<int> main;

    public StartedProgram(string[] arguments)
    {
        subscriptions.Add(DiagnosticListener.AllListeners.Subscribe(this));
        main = Task.Run(() =>
        {
            Current.Value = this;
            return (int)typeof(Program).Assembly.EntryPoint!.Invoke(null, [arguments])!;
        });
    }

    /// <summary>Once it listens.</summary>
    public async Task<IHost> HostAsync()
    {
        if (await Task.WhenAny(built.Task, main) == main)
        {
            throw new InvalidOperationException($"The program ended with {await main}.");
        }
        var host = await built.Task;
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var registered = host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted.Register(started.SetResult);
        await await Task.WhenAny(started.Task, main);
        return host;
    }

    public async ValueTask DisposeAsync()
    {
        if (built.Task.IsCompletedSuccessfully && !main.IsCompleted)
        {
            (await built.Task).Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
        }
        await main;
        subscriptions.ForEach(subscription => subscription.Dispose());
    }

    void IObserver<DiagnosticListener>.OnNext(DiagnosticListener value)
    {
        if (value.Name == "Microsoft.Extensions.Hosting")
        {
            subscriptions.Add(value.Subscribe(this));
        }
    }

    void IObserver<KeyValuePair<string, object?>>.OnNext(KeyValuePair<string, object?> value)
    {
        // The lab builds hosts too, after the program's own.
        if (Current.Value == this && value is { Key: "HostBuilt", Value: IHost host })
        {
            built.TrySetResult(host);
        }
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }
}
