namespace DemoApp;

/// <summary>A <see cref="PeriodicTimer"/> that ticks at multiples of its interval, together with the rest of the <see cref="Cadence"/>.</summary>
internal sealed class CadenceTimer(TimeSpan interval, TimeProvider time) : IDisposable
{
    private readonly PeriodicTimer timer = new(time.UntilNext(interval), time);

    public async ValueTask<bool> WaitForNextTickAsync(CancellationToken ct)
    {
        if (!await timer.WaitForNextTickAsync(ct))
        {
            return false;
        }
        timer.Period = time.UntilNext(interval);
        return true;
    }

    public void Dispose() => timer.Dispose();
}
