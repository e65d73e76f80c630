namespace DemoApp.Features.Live;

/// <summary>
/// Wakes all who wait, a few at a time. What was given to the first is on its way before the next are woken: a change reaches half of the
/// room in half of the time, and buffers are needed for a few, not for everyone at once.
/// </summary>
internal sealed class FeedWaiters : IThreadPoolWorkItem
{
    private const int AtOnce = 32;
    private readonly Lock gate = new();
    private readonly Queue<FeedWaiter> due = new();
    private readonly List<FeedWaiter> waiting = [];
    private bool waking;

    public void Add(FeedWaiter waiter)
    {
        lock (gate)
        {
            waiting.Add(waiter);
        }
    }

    public void WakeAll()
    {
        lock (gate)
        {
            waiting.ForEach(due.Enqueue);
            waiting.Clear();
            if (waking || due.Count == 0)
            {
                return;
            }
            waking = true;
        }
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    void IThreadPoolWorkItem.Execute()
    {
        for (var woken = 0; woken < AtOnce; woken++)
        {
            if (Next() is not { } waiter)
            {
                return;
            }
            waiter.Wake();
        }
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    private FeedWaiter? Next()
    {
        lock (gate)
        {
            waking = due.TryDequeue(out var next);
            return next;
        }
    }
}
