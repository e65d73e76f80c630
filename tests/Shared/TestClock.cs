namespace DemoApp.Testing;

/// <summary>
/// A clock that a test moves while the program runs. Only the call that moves it runs timers, and it returns after they have run.
/// FakeTimeProvider also runs them on any thread that reads it or sets a timer, which deadlocks if that thread holds a lock.
/// </summary>
internal sealed class TestClock(DateTimeOffset start) : TimeProvider
{
    private readonly Lock gate = new();
    private readonly List<Timer> scheduled = [];
    private TimeSpan elapsed;

    public TestClock()
        : this(new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero))
    {
    }

    public DateTimeOffset Start => start;

    /// <summary>Each read adds this much, so that every wait has a length. Such a step runs no timer.</summary>
    public TimeSpan StepPerRead { get; init; }

    /// <summary>The number of timers that would wake the program periodically.</summary>
    public int PeriodicTimers
    {
        get
        {
            lock (gate)
            {
                return scheduled.Count(timer => timer.IsPeriodic);
            }
        }
    }

    public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow()
    {
        lock (gate)
        {
            elapsed += StepPerRead;
            return start + elapsed;
        }
    }

    public override long GetTimestamp() => GetUtcNow().Ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Timer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    public void SetUtcNow(DateTimeOffset value) => Advance(value - GetUtcNow());

    /// <summary>Moves the clock in one step, and then runs the timers that are due, the earliest first.</summary>
    public void Advance(TimeSpan duration)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(duration, TimeSpan.Zero);
        lock (gate)
        {
            elapsed += duration;
        }
        while (TakeDueTimer() is { } timer)
        {
            timer.Callback();
        }
    }

    private Timer? TakeDueTimer()
    {
        lock (gate)
        {
            var timer = scheduled.Where(timer => timer.DueAt <= elapsed).MinBy(timer => timer.DueAt);
            timer?.ScheduleNextUnderLock();
            return timer;
        }
    }

    private sealed class Timer(TestClock clock, Action callback) : ITimer
    {
        private TimeSpan interval;
        private bool isDisposed;

        public Action Callback => callback;

        public bool IsPeriodic => interval > TimeSpan.Zero;

        public TimeSpan DueAt { get; private set; }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (clock.gate)
            {
                clock.scheduled.Remove(this);
                if (isDisposed || dueTime == Timeout.InfiniteTimeSpan)
                {
                    return !isDisposed;
                }

                (DueAt, interval) = (clock.elapsed + dueTime, period);
                clock.scheduled.Add(this);
                if (dueTime == TimeSpan.Zero)
                {
                    // The system's clock also runs such a timer on the thread pool.
                    ScheduleNextUnderLock();
                    ThreadPool.QueueUserWorkItem(_ => callback());
                }
                return true;
            }
        }

        public void ScheduleNextUnderLock()
        {
            clock.scheduled.Remove(this);
            if (IsPeriodic)
            {
                DueAt += interval;
                clock.scheduled.Add(this);
            }
        }

        public void Dispose()
        {
            lock (clock.gate)
            {
                isDisposed = true;
                clock.scheduled.Remove(this);
            }
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
