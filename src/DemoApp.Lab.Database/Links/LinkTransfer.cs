using System.Threading.Channels;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Files;
using DemoApp.Lab.Database.Nodes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Links;

/// <summary>
/// One connection of a link, from when both sites serve and the line holds until one of that ends: asks the peer what it has, sends the
/// whole state when the log does not reach back so far, then what follows. A few frames are on the way at a time.
/// </summary>
internal sealed class LinkTransfer
{
    private const int FrameBytes = 128 * 1024;
    private const int FramesOnTheWay = 8;
    private const int BeatsUntilIdle = 10;
    private static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan IdleHeartbeat = TimeSpan.FromSeconds(5);

    private readonly ILink link;
    private readonly LiveSite source;
    private readonly LiveSite target;
    private readonly MessageOutbox outbox;
    private readonly TimeProvider time;
    private readonly Line line;
    private readonly LinkTalk talk;
    private readonly LinkRelay relay;
    private long heard;

    public LinkTransfer(ILink link, LiveSite source, LiveSite target, MessageOutbox outbox, TimeProvider time, ILogger logger)
    {
        (this.link, this.source, this.target, this.outbox, this.time) = (link, source, target, outbox, time);
        line = new Line(time);
        talk = new LinkTalk(link, source, target, line, logger);
        relay = new LinkRelay(link, source, time);
    }

    /// <summary>Runs until it is cancelled, or until the peer has been given the state and the log goes on from another place.</summary>
    public async Task RunAsync(CancellationToken ct)
    {
        var (peer, seen) = await talk.HearAsync(ct);
        var (self, state) = await source.Writer.AskAsync(primary => (primary.Replica.Self, Need(primary.Replica, peer, seen)));
        if (state is LinkNeed.NewReplica)
        {
            await link.RenewSourceAsync(source, ct);
            return;
        }

        if (state is LinkNeed.State)
        {
            seen = await talk.SendStateAsync(ct);
        }

        var sent = seen.Contiguous[self];
        heard = time.GetTimestamp();
        link.Connected(source, target, sent);
        using var files = new LogReader(() => source.Writer.Volumes.Directory);
        var frames = Channel.CreateBounded<Frame>(FramesOnTheWay);
        using var both = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var delivering = DeliverAsync(frames.Reader, both.Token);
        var (silent, beat) = (0, Task.CompletedTask);
        try
        {
            while (!delivering.IsCompleted)
            {
                var grew = source.Writer.Outgoing.Grew;
                var records = Next(files, sent);
                if (records is [])
                {
                    // One timer serves all waits of a heartbeat's length, because a busy link waits thousands of times a second.
                    var isIdle = silent >= BeatsUntilIdle;
                    beat = beat.IsCompleted ? Task.Delay(Heartbeat, time, both.Token) : beat;
                    await Task.WhenAny(grew, outbox.Added, delivering, isIdle ? Task.Delay(IdleHeartbeat, time, both.Token) : beat);
                    both.Token.ThrowIfCancellationRequested();
                    records = Next(files, sent);
                }

                if (records is null)
                {
                    // The log was cut before it came this far.
                    var end = new Frame([], [], sent, 0, NeedsState: true, line.ArrivalOf(0, link.Conditions));
                    await frames.Writer.WriteAsync(end, both.Token);
                    break;
                }

                var messages = outbox.Take(records.Count == 0 ? sent : records[^1].Record.Last);
                silent = records.Count + messages.Count == 0 ? silent + 1 : 0;
                sent = records.Count == 0 ? sent : records[^1].Record.Last;
                var written = records.Count == 0 ? 0 : records[0].Record.Time;
                var frame = new Frame(records, messages, sent, written, NeedsState: false, Arrival: 0);
                await frames.Writer.WriteAsync(frame with { Arrival = line.ArrivalOf(frame.Bytes, link.Conditions) }, both.Token);
            }

            frames.Writer.Complete();
            await delivering;
        }
        finally
        {
            await both.CancelAsync();
            await delivering.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <returns>The next records to send, or null if the log no longer has them.</returns>
    private IReadOnlyList<OutgoingRecord>? Next(LogReader files, long sent)
    {
        if (source.Writer.Outgoing.After(sent, FrameBytes) is { } recent)
        {
            files.Close();
            return recent;
        }

        var stored = files.Next(sent, source.Writer.Outgoing.Last);
        return stored is [var first, ..] && first.Record.First <= sent + 1 ? stored : null;
    }

    private async Task DeliverAsync(ChannelReader<Frame> frames, CancellationToken ct)
    {
        await foreach (var first in frames.ReadAllAsync(ct))
        {
            link.Meter.Waits(first.Written);
            await line.UntilAsync(first.Arrival, ct);
            var frame = WithThoseThatCameSince(first, frames);
            if (frame.NeedsState)
            {
                await talk.SendStateAsync(ct);
                return;
            }

            if (frame.Records.Count > 0)
            {
                await ReceiveAsync(frame.Records, ct);
            }

            foreach (var message in frame.Messages)
            {
                // The link may have been cut before the message was published.
                ct.ThrowIfCancellationRequested();
                link.Deliver(message);
            }

            if (frame.Records.Count > 0)
            {
                // The word that it is there comes back on the same line.
                await line.UntilAsync(line.ArrivalOf(0, link.Conditions), ct);
                link.Meter.Arrived(frame.Last, frame.Written);
                link.TrimSource(source);
            }

            if (time.GetElapsedTime(heard) >= Heartbeat)
            {
                await HearAsync(ct);
            }
        }
    }

    private async Task ReceiveAsync(IReadOnlyList<OutgoingRecord> records, CancellationToken ct)
    {
        try
        {
            await target.ReceiveAsync(records, ct);
        }
        catch (MissingBaseException)
        {
            // The state includes these records and all that are on the way.
            await talk.SendStateAsync(ct);
        }
    }

    /// <summary>Small frames that wait are one to the peer: it has them on its disks with one call each.</summary>
    private Frame WithThoseThatCameSince(Frame first, ChannelReader<Frame> frames)
    {
        var (all, bytes) = (first, first.Bytes);
        while (frames.TryPeek(out var next) && !next.NeedsState && next.Arrival <= time.GetTimestamp() &&
            (bytes += next.Bytes) <= FrameBytes && frames.TryRead(out next))
        {
            var written = all.Records.Count > 0 ? all.Written : next.Written;
            all = all with
            {
                Records = [.. all.Records, .. next.Records],
                Messages = [.. all.Messages, .. next.Messages],
                Last = next.Last,
                Written = written,
            };
        }

        return all;
    }

    /// <summary>Under load as well as without: what all have seen is forgotten, and what the peer lacks is found, by this.</summary>
    private async Task HearAsync(CancellationToken ct)
    {
        var (peer, seen) = await talk.HearAsync(ct);
        heard = time.GetTimestamp();
        if (await source.Writer.AskAsync(primary => relay.IsDue(primary.Replica, peer, seen)))
        {
            await talk.SendStateAsync(ct);
        }
    }

    /// <summary>One that has nothing at all is given what is stranded at once.</summary>
    private LinkNeed Need(Replica replica, ReplicaId peer, DotContext seen) =>
        talk.NeedOf(replica, peer, seen) is var need and not LinkNeed.Log ? need
        : seen.Contiguous.Entries.IsEmpty && relay.Lacks(replica, peer, seen) ? LinkNeed.State
        : LinkNeed.Log;

    private readonly record struct Frame(
        IReadOnlyList<OutgoingRecord> Records, IReadOnlyList<ChannelMessage> Messages,
        long Last, long Written, bool NeedsState, long Arrival)
    {
        public int Bytes => Records.Sum(record => record.Bytes) + Messages.Sum(message => message.Bytes);
    }
}
