using System.Threading.Channels;

namespace DemoApp.Features.Operations;

/// <summary>
/// Looks again and again while there is something to look after, and sleeps until the log tells a change while there is not.
/// </summary>
internal sealed class Upkeep(OperationLog log, TimeProvider time)
{
    /// <summary>Runs until cancelled.</summary>
    /// <param name="needed">Whether there is something; a change of it is told by the log.</param>
    /// <param name="look">Told the token.</param>
    /// <param name="every">The pause before each look.</param>
    /// <param name="ct">Ends it.</param>
    public async Task RunAsync(Func<bool> needed, Func<CancellationToken, Task> look, TimeSpan every, CancellationToken ct)
    {
        var changes = Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
        log.Changed += OnChanged;
        log.StopChanged += OnStop;
        try
        {
            while (true)
            {
                if (needed())
                {
                    await Task.Delay(every, time, ct);
                    await look(ct);
                }
                else
                {
                    await changes.Reader.ReadAsync(ct);
                }
            }
        }
        finally
        {
            log.Changed -= OnChanged;
            log.StopChanged -= OnStop;
        }

        void OnChanged(OperationView view) => changes.Writer.TryWrite(true);
        void OnStop() => changes.Writer.TryWrite(true);
    }
}
