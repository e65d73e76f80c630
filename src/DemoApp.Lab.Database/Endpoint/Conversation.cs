using System.Net;
using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Endpoint.Server;
using DemoApp.Lab.Database.Links;
using DemoApp.Lab.Database.Nodes;
using DemoApp.Lab.Database.Resp;
using DemoApp.Lab.Database.Writing;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>The state of one client's connection, shared by the classes that answer its commands, one thread at a time.</summary>
internal sealed class Conversation : IDisposable
{
    private readonly Func<Task, ValueTask<bool>> listen;
    private readonly CancellationTokenSource stop;

    /// <param name="listen">Implements <see cref="ListenAsync"/>.</param>
    /// <param name="stop">Ends the connection.</param>
    public Conversation(
        ClientContext context, ClientIdentity who, LiveSite live, ClientOutput output, Func<Task, ValueTask<bool>> listen,
        CancellationTokenSource stop)
    {
        (Context, Who, Live, Output, this.listen, this.stop) = (context, who, live, output, listen, stop);
        (Job, Subscriptions, Transaction) = (new(output.Replies), new(this), new(this));
        (Id, IsAuthenticated, ConnectedAt) = (context.CountConnection(), context.Password is null, context.Time.GetTimestamp());
        (ActiveAt, Job.Client) = (ConnectedAt, command => ServerCommands.Run(this, command));
    }

    public ClientContext Context { get; }

    public ClientIdentity Who { get; }

    public LiveSite Live { get; }

    public ClientOutput Output { get; }

    public ByteBuffer Replies => Output.Replies;

    public WriteJob Job { get; }

    public Transactions Transaction { get; }

    public Subscriptions Subscriptions { get; }

    /// <summary>Its wait in a blocking pop, or null.</summary>
    public BlockedClient? Blocked { get; set; }

    public long Id { get; }

    /// <summary>The ends of the connection that the endpoint accepted.</summary>
    public required (IPEndPoint Client, IPEndPoint Server) Socket { private get; init; }

    /// <summary>The ends of the connection that the client made, which differ behind a service's proxy.</summary>
    public (IPEndPoint Client, IPEndPoint Server) Addresses => Context.FindOrigin(Socket);

    public required ClientStatisticsReporter Statistics { get; init; }

    /// <summary>The timestamp of the connect.</summary>
    public long ConnectedAt { get; }

    /// <summary>The timestamp of the last request.</summary>
    public long ActiveAt { get; set; }

    public CommandInfo? LastCommand { get; set; }

    /// <summary>The RESP version: 2 or 3.</summary>
    public int Protocol { get; set; } = 2;

    /// <summary>The number of commands received.</summary>
    public long Commands { get; set; }

    /// <summary>The number of those that are not the application's own; see <see cref="ClientIdentity.IsOverhead"/>.</summary>
    public long Checks { get; set; }

    /// <summary>The number of errors that the state of the database caused; see <see cref="ServerStateErrors"/>.</summary>
    public long Complaints { get; private set; }

    public bool IsAuthenticated { get; set; }

    /// <summary>True if the connection ends after the current replies.</summary>
    public bool Quits { get; set; }

    public CancellationToken Ended => stop.Token;

    /// <summary>A subscribed RESP2 client may only change its subscriptions.</summary>
    public bool OnlySubscribes => Protocol == 2 && Subscriptions.Any;

    /// <summary>True if consecutive commands may be run together, without looking at each.</summary>
    public bool TakesRuns => IsAuthenticated && !Transaction.IsOpen && !OnlySubscribes;

    /// <summary>Waits for a task that may take long. Returns false if the client leaves first.</summary>
    public ValueTask<bool> ListenAsync(Task until)
    {
        // A worker that blocks in its first command already uses the database.
        Statistics.Report(this);
        return listen(until);
    }

    /// <summary>Ends the connection, which runs no further command. Any thread may call it, also under a lock.</summary>
    public void Kill()
    {
        Job.IsCancelled = true;
        Context.Remove(this);
        _ = stop.CancelAsync();
    }

    /// <exception cref="OperationCanceledException">The client was killed.</exception>
    public void ThrowIfKilled()
    {
        if (Job.IsCancelled)
        {
            throw new OperationCanceledException("The client was killed.");
        }
    }

    /// <summary>
    /// Delivers a message to this cluster's subscribers. The other clusters get it in the same order, behind the writes of its script or
    /// transaction.
    /// </summary>
    /// <returns>The number of subscriptions in this cluster that got it.</returns>
    public int Publish(ChannelMessage message)
    {
        return Context.Broker.Publish(message, onDelivered: () => Live.Writer.AfterCommit.Run(Forward));

        void Forward() => Context.Site.SendToPeers(message with { After = Live.Writer.Outgoing.Last });
    }

    /// <summary>Hands the job to the writer, and waits until its effects are on disk.</summary>
    /// <param name="onlyReads">Lets this thread run the job if the writer is idle.</param>
    /// <returns>The wait, if the job was a blocking pop that found nothing.</returns>
    public async ValueTask<BlockedClient?> SubmitAsync(bool onlyReads = false)
    {
        Job.Protocol = Protocol;
        try
        {
            if (!onlyReads)
            {
                await Live.ShortenLogAsync();
            }

            while (true)
            {
                Job.Begin();
                if (!onlyReads || !Live.Writer.TryRead(Job))
                {
                    Live.Writer.Add(Job);
                    await Job.WaitAsync();
                }

                Complaints += onlyReads ? 0 : ServerStateErrors.Count(Replies.Span[Job.FirstReply..]);
                if (Job.Answered == Job.Commands.Count)
                {
                    return Job.Blocked;
                }

                ThrowIfKilled();
                await Output.FlushAsync();
                Output.BeginReplies();
            }
        }
        finally
        {
            Job.Reset();
        }
    }

    public void Write(RespValue reply)
    {
        var start = Replies.Length;
        RespWriter.WriteValue(Replies, reply, Protocol);
        Complaints += reply.IsError ? ServerStateErrors.Count(Replies.Span[start..]) : 0;
    }

    public void Dispose()
    {
        Subscriptions.Clear();
        Transaction.Discard();
    }
}
