using System.Collections.Concurrent;
using System.Diagnostics;
using DemoApp.Features.LabAdmin.NewLab;
using DemoApp.Lab.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Tests.Running;

/// <summary>Runs the program's own Main in this process, and gets at its host. After a new lab, that is the new one.</summary>
internal sealed class StartedProgram : IAsyncDisposable, IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    /// <summary>Tests run beside each other: each is told of its own host only.</summary>
    private static readonly AsyncLocal<StartedProgram?> Current = new();
    private readonly ConcurrentBag<IDisposable> subscriptions = [];
    private readonly TaskCompletionSource started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ConcurrentBag<WeakReference> built = [];
    private readonly Task<int> main;
    private IHost? host;
    private IHostApplicationLifetime? lifetime;
    private LabFailure? labFailure;

    public StartedProgram(string[] arguments)
    {
        subscriptions.Add(DiagnosticListener.AllListeners.Subscribe(this));
        main = Task.Run(() =>
        {
            Current.Value = this;
            return (int)typeof(Program).Assembly.EntryPoint!.Invoke(null, [arguments])!;
        });
    }

    /// <summary>Counts the hosts, also the lab's, that the garbage collector has not freed.</summary>
    public int HostsInMemory => built.Count(services => services.IsAlive);

    /// <summary>Once it listens.</summary>
    public async Task<IHost> HostAsync()
    {
        await Task.WhenAny(started.Task, main);
        await ThrowIfStoppedAsync();
        return host!;
    }

    /// <summary>A host whose lab has failed still counts as started, and is disposed a moment later.</summary>
    public async Task ThrowIfStoppedAsync()
    {
        if (main.IsCompleted || lifetime is { ApplicationStopping.IsCancellationRequested: true })
        {
            var code = await main;
            var why = labFailure?.Reason is { } reason ? $" Its lab could not run: {reason}" : "";
            throw new InvalidOperationException($"The program ended with {code}.{why}");
        }
    }

    public async ValueTask DisposeAsync()
    {
        lifetime?.StopApplication();
        await main;
        foreach (var subscription in subscriptions)
        {
            subscription.Dispose();
        }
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
        if (Current.Value != this || value is not { Key: "HostBuilt", Value: IHost next })
        {
            return;
        }

        built.Add(new(next.Services));
        // The lab builds hosts too, after the program's own.
        if (host is null || next.Services.GetService<NewLabLoop>() is not null)
        {
            // Main waits for this call, so it cannot have disposed the services yet.
            host = next;
            lifetime = next.Services.GetRequiredService<IHostApplicationLifetime>();
            labFailure = next.Services.GetService<LabFailure>();
            lifetime.ApplicationStarted.Register(() => started.TrySetResult());
        }
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }
}
