namespace DemoApp.Features.Live;

/// <summary>How many follow the feed now, by the way they came.</summary>
internal sealed class LiveClients
{
    private int hub;
    private int events;

    public int Hub => Volatile.Read(ref hub);

    /// <summary>By server-sent events.</summary>
    public int Events => Volatile.Read(ref events);

    public void HubCame() => Interlocked.Increment(ref hub);

    public void HubLeft() => Interlocked.Decrement(ref hub);

    public void EventsCame() => Interlocked.Increment(ref events);

    public void EventsLeft() => Interlocked.Decrement(ref events);
}
