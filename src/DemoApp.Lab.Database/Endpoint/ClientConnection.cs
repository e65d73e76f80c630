using System.Net;
using System.Net.Sockets;
using System.Text;
using DemoApp.Lab.Database.Nodes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>
/// A client's connection. It waits for each job before it starts the next, so the order of a client's commands is the order of their
/// replies and of their effects.
/// </summary>
internal sealed partial class ClientConnection(Socket client, ClientContext context) : IDisposable
{
    /// <summary>How long a client may take to close a released connection.</summary>
    private static readonly TimeSpan ReleaseTimeout = TimeSpan.FromSeconds(2);

    private readonly CancellationTokenSource stop = new();
    private readonly ClientIdentity who = new();
    private volatile bool frozen;
    private volatile bool ended;
    private volatile UnansweredRequests? unanswered;
    private long releasedAt;
    private ITimer? releaseTimer;

    /// <summary>Runs until one side ends, and closes the client's socket.</summary>
    /// <param name="serving">Answers the client until the connection is frozen; null: it is never answered.</param>
    public async Task RunAsync(LiveSite? serving)
    {
        using (client)
        {
            if (serving is not null)
            {
                await AnswerAsync(serving);
            }
            if (serving is null || frozen)
            {
                await KeepSilentAsync();
            }
        }
    }

    /// <summary>
    /// Ends both directions for good and leaves the client's socket open: resuming one that lost bytes would give a client another
    /// command's reply.
    /// </summary>
    public void Freeze()
    {
        frozen = true;
        stop.Cancel();
    }

    /// <summary>
    /// Ends a silent connection on which a request waits with a FIN, and resets it later. A client that is still waiting closes its side
    /// at once, and one that timed out and left the socket open does not. Nothing else distinguishes the two.
    /// </summary>
    /// <returns>False if no request waits; the caller then resets the connection.</returns>
    public bool TryRelease()
    {
        if (unanswered?.WaitingSince is null)
        {
            return false;
        }

        Interlocked.Exchange(ref releasedAt, context.Time.GetTimestamp());
        releaseTimer = context.Time.CreateTimer(_ => Dispose(), null, ReleaseTimeout, Timeout.InfiniteTimeSpan);
        try
        {
            client.Shutdown(SocketShutdown.Send);
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            // The client has just left.
        }

        return true;
    }

    /// <summary>Ends it; the client sees a reset.</summary>
    public void Dispose()
    {
        ended = true;
        releaseTimer?.Dispose();
        try
        {
            client.LingerState = new LingerOption(true, 0);
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            // Already gone.
        }

        client.Dispose();
        stop.Cancel();
    }

    private async Task AnswerAsync(LiveSite serving)
    {
        var received = new ReceiveBuffer();
        var readAhead = new ReadAhead(client, received, context.MaxRequestBytes, context.Time, stop.Token);
        using var output = new ClientOutput(client, readAhead, stop.Token);
        try
        {
            await ConverseAsync(serving, received, readAhead, output);
        }
        catch (RequestException e)
        {
            if (e.IsTooLarge)
            {
                readAhead.DiscardRest();
            }

            await EndAsync(output, readAhead, e.Message);
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException or ObjectDisposedException or IOException)
        {
            // The client left, or the node ended.
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            Log.Failed(context.Logger, e);
        }
    }

    private async Task ConverseAsync(LiveSite serving, ReceiveBuffer received, ReadAhead readAhead, ClientOutput output)
    {
        var from = (IPEndPoint)client.RemoteEndPoint!;
        using var conversation = new Conversation(context, who, serving, output, readAhead.WhileBlockedAsync, stop)
        {
            Socket = (from, (IPEndPoint)client.LocalEndPoint!),
            Statistics = new(from.Address),
        };
        readAhead.IsAuthenticated = () => conversation.IsAuthenticated;
        var pipeline = new Pipeline(conversation, received);
        context.Clients[conversation.Id] = conversation;
        try
        {
            while (!conversation.Quits && await received.ReceiveAsync(client, stop.Token))
            {
                conversation.ActiveAt = context.Time.GetTimestamp();
                await pipeline.AnswerAsync();
                await output.FlushAsync();
                conversation.Statistics.Report(conversation);
            }
        }
        finally
        {
            // This marks an idle application as present when an outage ends its connection.
            conversation.Statistics.Report(conversation);
            context.Remove(conversation);
        }
    }

    /// <summary>
    /// Returns when the client leaves, which only reading tells: a room that refreshes during a long outage leaves thousands of connections
    /// behind. Nothing is lost by it, since a silent connection is never resumed.
    /// </summary>
    private async Task KeepSilentAsync()
    {
        var requests = unanswered = new UnansweredRequests(who, context.Time);
        var from = IPAddress.None;
        try
        {
            from = (client.RemoteEndPoint as IPEndPoint)?.Address ?? from;
            while (await client.ReceiveAsync(requests.Buffer, SocketFlags.None) is > 0 and var read)
            {
                requests.Advance(read);
            }
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            // The client left, or the endpoint ended the connection.
        }

        if (requests.WaitingSince is { } since)
        {
            var (until, end) = Interlocked.Read(ref releasedAt) is not 0 and var released
                ? (released, ended ? WaitEnd.Leaked : WaitEnd.Held)
                : (context.Time.GetTimestamp(), ended ? WaitEnd.Held : WaitEnd.TimedOut);
            context.Applications.RecordWait(who, from, context.Time.GetElapsedTime(since, until), end);
        }
    }

    /// <summary>What came before the mistake was answered; the rest is not read.</summary>
    private static async Task EndAsync(ClientOutput output, ReadAhead readAhead, string error)
    {
        try
        {
            output.Replies.Append(System.Text.Encoding.UTF8.GetBytes($"-{error}\r\n"));
            await output.FlushAsync();
            await readAhead.FinishAsync();
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException or ObjectDisposedException or RequestException)
        {
            // It left without waiting for it.
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "A client's connection failed")]
        public static partial void Failed(ILogger logger, Exception e);
    }
}
