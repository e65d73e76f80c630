using System.Globalization;
using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace DemoApp.Features.Live;

/// <summary>
/// Sends a snapshot and then every change, with consecutive sequence numbers. Each subscriber reads from a bounded channel of its own, so a
/// slow one delays nobody. A subscriber whose channel is full is disconnected, and can resume with the id of its last message.
/// </summary>
/// <param name="createSnapshot">Returns the whole state for an epoch and a sequence number.</param>
internal sealed class LiveFeed(Func<string, long, object> createSnapshot)
{
    private const int HistoryLength = 1024;

    /// <summary>A channel has room for the whole history, and for what is published while that is being sent.</summary>
    private const int ChannelCapacity = HistoryLength + 256;

    private readonly Lock gate = new();
    private readonly Queue<LiveMessage> history = new();
    private readonly HashSet<ChannelWriter<LiveMessage>> subscribers = [];
    private LiveMessage? cachedSnapshot;
    private bool isClosed;

    /// <summary>Identifies the series of sequence numbers. A number from another epoch means nothing here.</summary>
    public string Epoch { get; private set; } = NewEpoch();

    public long Sequence { get; private set; }

    public int Subscribers => subscribers.Count;

    /// <summary>The snapshot is cached until the next message, because a whole room may connect at once.</summary>
    public LiveMessage Snapshot()
    {
        lock (gate)
        {
            return cachedSnapshot ??= new(Epoch, Sequence, createSnapshot(Epoch, Sequence));
        }
    }

    /// <param name="createChange">Returns the change with the given sequence number.</param>
    public void Publish(Func<long, object> createChange)
    {
        lock (gate)
        {
            Sequence++;
            var message = new LiveMessage(Epoch, Sequence, createChange(Sequence));
            history.Enqueue(message);
            if (history.Count > HistoryLength)
            {
                history.Dequeue();
            }

            BroadcastLocked(message);
        }
    }

    /// <summary>A heartbeat repeats the last sequence number, and is not stored in the history.</summary>
    public void SendHeartbeat(Func<long, object> createHeartbeat)
    {
        lock (gate)
        {
            BroadcastLocked(new(Epoch, Sequence, createHeartbeat(Sequence)));
        }
    }

    /// <summary>Ends the current subscriptions and begins a new epoch, so that their clients come back for a snapshot.</summary>
    public void Restart()
    {
        lock (gate)
        {
            Epoch = NewEpoch();
            cachedSnapshot = null;
            history.Clear();
            subscribers.ToList().ForEach(Unsubscribe);
        }
    }

    /// <summary>Ends all subscriptions, including later ones.</summary>
    public void Close()
    {
        lock (gate)
        {
            isClosed = true;
            subscribers.ToList().ForEach(Unsubscribe);
        }
    }

    /// <param name="after">The id of the last message received. If it is null or not in the history, a snapshot comes first.</param>
    /// <param name="ct">Ends the subscription without an exception.</param>
    public async IAsyncEnumerable<LiveMessage> SubscribeAsync(string? after, [EnumeratorCancellation] CancellationToken ct)
    {
        var channel = Channel.CreateBounded<LiveMessage>(ChannelCapacity);
        Subscribe(channel.Writer, after);
        try
        {
            using var cancellation = ct.Register(() => channel.Writer.TryComplete());
            await foreach (var message in channel.Reader.ReadAllAsync(CancellationToken.None))
            {
                yield return message;
            }
        }
        finally
        {
            Unsubscribe(channel.Writer);
        }
    }

    private static string NewEpoch() => Guid.NewGuid().ToString("N")[..8];

    /// <summary>One lock covers the first messages and the subscription, so that no change is missed or sent twice.</summary>
    private void Subscribe(ChannelWriter<LiveMessage> subscriber, string? after)
    {
        lock (gate)
        {
            foreach (var message in FindMissedLocked(after) ?? [Snapshot()])
            {
                subscriber.TryWrite(message);
            }

            subscribers.Add(subscriber);
            if (isClosed)
            {
                Unsubscribe(subscriber);
            }
        }
    }

    private void Unsubscribe(ChannelWriter<LiveMessage> subscriber)
    {
        lock (gate)
        {
            subscribers.Remove(subscriber);
            subscriber.TryComplete();
        }
    }

    /// <returns>Null if the history does not reach back to that id.</returns>
    private IEnumerable<LiveMessage>? FindMissedLocked(string? after)
    {
        if (after?.Split('-') is not [var epoch, var number] || epoch != Epoch
            || !long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var last))
        {
            return null;
        }

        var missed = Sequence - last;
        return missed >= 0 && missed <= history.Count ? history.TakeLast((int)missed) : null;
    }

    /// <summary>It wakes all subscribers at once, because waking them in groups saves no CPU time.</summary>
    private void BroadcastLocked(LiveMessage message)
    {
        cachedSnapshot = null;
        foreach (var subscriber in subscribers)
        {
            if (!subscriber.TryWrite(message))
            {
                subscriber.TryComplete();
            }
        }
    }
}
