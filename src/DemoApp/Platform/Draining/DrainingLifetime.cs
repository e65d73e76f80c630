using System.Runtime.InteropServices;

namespace DemoApp.Platform.Draining;

/// <summary>
/// Ends the program on SIGTERM after <see cref="Drain.Period"/>, and on Ctrl-C or a second SIGTERM at once. Until then nothing is
/// told that the end comes: streams and pages go on, only <c>/readyz</c> says no.
/// </summary>
internal sealed class DrainingLifetime(Drain drain, IHostApplicationLifetime application, TimeProvider time) : IHostLifetime, IDisposable
{
    private readonly List<IDisposable> signals = [];
    private ITimer? end;

    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        foreach (var signal in new[] { PosixSignal.SIGTERM, PosixSignal.SIGINT, PosixSignal.SIGQUIT })
        {
            signals.Add(PosixSignalRegistration.Create(signal, Handle));
        }
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose()
    {
        signals.ForEach(signal => signal.Dispose());
        end?.Dispose();
    }

    private void Handle(PosixSignalContext context)
    {
        // Without this the runtime ends the process when the handler returns.
        context.Cancel = true;
        if (context.Signal != PosixSignal.SIGTERM || drain.Begun)
        {
            application.StopApplication();
            return;
        }
        drain.Begin();
        end = time.CreateTimer(_ => application.StopApplication(), null, drain.Period, Timeout.InfiniteTimeSpan);
    }
}
