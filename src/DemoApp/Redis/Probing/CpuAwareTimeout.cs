namespace DemoApp.Redis.Probing;

/// <summary>
/// A limit that passes only while this program runs. Where the machine is so busy that the program waits for a core itself, an answer is
/// late through no fault of the database, and a limit by the clock would show an outage that nobody has made.
/// </summary>
internal sealed class CpuAwareTimeout : IDisposable
{
    private const int Ticks = 15;
    private readonly TimeSpan tick;
    private readonly TimeProvider time;
    private readonly CancellationTokenSource over;
    private readonly ITimer timer;
    private TimeSpan left;
    private long began;

    public CpuAwareTimeout(TimeSpan limit, TimeProvider time, CancellationToken cancellationToken)
    {
        (left, tick, this.time) = (limit, limit / Ticks, time);
        over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        began = time.GetTimestamp();
        timer = time.CreateTimer(static self => ((CpuAwareTimeout)self!).Tick(), this, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        timer.Change(tick, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Cancelled when the limit has passed, and with the caller's own.</summary>
    public CancellationToken Token => over.Token;

    public void Dispose()
    {
        timer.Dispose();
        over.Dispose();
    }

    /// <summary>A tick that comes much too late counts as one: so long the program was kept waiting.</summary>
    private void Tick()
    {
        var now = time.GetTimestamp();
        var passed = time.GetElapsedTime(began, now);
        left -= passed < tick * 2 ? passed : tick;
        began = now;
        if (left > TimeSpan.Zero)
        {
            timer.Change(left < tick ? left : tick, Timeout.InfiniteTimeSpan);
            return;
        }
        try
        {
            over.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // The answer came at the last moment.
        }
    }
}
