using System.Collections.Concurrent;
using Xunit;

namespace DemoApp.Tests.Running;

public sealed class TestClockTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1), Never = Timeout.InfiniteTimeSpan;

    private readonly TestClock clock = new();

    [Fact]
    public async Task Timer_ThatIsDueAtOnce_DoesNotRunUnderTheLockOfItsCreator()
    {
        var (gate, wasLocked) = (new Lock(), new TaskCompletionSource<bool>());
        await using var timer = clock.CreateTimer(_ => wasLocked.SetResult(gate.IsHeldByCurrentThread), null, Never, Never);

        lock (gate)
        {
            timer.Change(TimeSpan.Zero, Never);
        }

        Assert.False(await Until.EndedAsync("the timer", wasLocked.Task, () => clock.GetUtcNow()));
    }

    [Fact]
    public async Task Timers_WhileAnotherThreadReadsTheClock_RunOnlyInTheCallThatMovesIt()
    {
        var (mover, runs, isOver) = (Environment.CurrentManagedThreadId, 0, false);
        using var reading = new ManualResetEventSlim();
        var reader = Task.Run(Read, TestContext.Current.CancellationToken);
        reading.Wait(TestContext.Current.CancellationToken);
        await using var timer = clock.CreateTimer(_ => runs += Environment.CurrentManagedThreadId == mover ? 1 : 0, null, Second, Second);

        for (var step = 0; step < 50_000; step++)
        {
            clock.Advance(Second);
        }
        Volatile.Write(ref isOver, true);
        await reader;

        Assert.Equal(50_000, runs);

        void Read()
        {
            reading.Set();
            while (!Volatile.Read(ref isOver))
            {
                clock.GetUtcNow();
            }
        }
    }

    [Fact]
    public void Advance_RunsTheDueTimersInOrder_AndNoneThatWasDisposedOrPostponed()
    {
        var runs = new ConcurrentQueue<object?>();
        using var periodic = clock.CreateTimer(runs.Enqueue, "periodic", 2 * Second, 2 * Second);
        using var once = clock.CreateTimer(runs.Enqueue, "once", 3 * Second, Never);
        using var postponed = clock.CreateTimer(runs.Enqueue, "postponed", Second, Never);
        postponed.Change(5 * Second, Never);
        clock.CreateTimer(runs.Enqueue, "disposed", Second, Never).Dispose();

        clock.Advance(4 * Second);

        Assert.Equal(["periodic", "once", "periodic"], runs);
        Assert.Equal(clock.Start + (4 * Second), clock.GetUtcNow());
    }
}
