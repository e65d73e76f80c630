using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Endpoint;
using DemoApp.Lab.Database.Links;
using DemoApp.Lab.Database.Nodes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database;

/// <summary>
/// Carries the effects of one site to another, as bytes and in order, from where the other has them. An own loop: it waits for both sites
/// and for the line, then runs a <see cref="LinkTransfer"/> for as long as they hold. What is sent twice is applied once.
/// </summary>
public sealed partial class SiteLink : IAsyncDisposable, ILink
{
    private static readonly TimeSpan Retry = TimeSpan.FromMilliseconds(50);

    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly CancellationTokenSource stop = new();
    private readonly Lock gate = new();
    private readonly Task running;
    private TaskCompletionSource changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationTokenSource? transfer;
    private LinkConditions conditions = LinkConditions.Good;
    private volatile MessageOutbox? outbox;
    private volatile LiveSite? connectedSource;
    private volatile LiveSite? connectedTarget;

    public SiteLink(SiteDatabase source, SiteDatabase target, TimeProvider time, ILogger logger)
    {
        (Source, Target, this.time, this.logger) = (source, target, time, logger);
        Meter = new LinkMeter(time);
        running = Task.Run(RunAsync);
    }

    public SiteDatabase Source { get; }

    public SiteDatabase Target { get; }

    /// <summary>Is raised after <see cref="IsUp"/> may have changed. Handlers must be quick.</summary>
    public event Action? IsUpChanged;

    public bool IsCut => conditions.Cut;

    public bool IsUp => connectedSource is not null;

    /// <summary>How the line is. A change takes effect at once: what is on the way is given up and sent again.</summary>
    public LinkConditions Conditions
    {
        get => conditions;
        set
        {
            if (value == conditions)
            {
                return;
            }

            conditions = value;
            lock (gate)
            {
                transfer?.Cancel();
            }

            Wake();
        }
    }

    internal LinkMeter Meter { get; }

    LinkMeter ILink.Meter => Meter;

    string ILink.SourceName => Source.Site;

    string ILink.TargetName => Target.Site;

    /// <inheritdoc cref="LinkMeter.Acknowledged"/>
    public long Acknowledged => Meter.Acknowledged;

    internal LinkFacts Facts
    {
        get
        {
            var backlog = Source.Live is { } live ? Math.Max(0, live.Writer.Outgoing.Last - Acknowledged) : 0;
            return new(Target.Site, IsUp, backlog, Meter.Lag(backlog));
        }
    }

    /// <summary>
    /// How far the target is behind the source. A source that does not serve takes no writes, so it does not count: otherwise the site
    /// that survives an outage would fail its lag check. A cut link is infinitely behind, even if nothing was written.
    /// </summary>
    internal TimeSpan TargetLag =>
        Source is not { Mode: EndpointMode.Serving, Live: { } source } ? TimeSpan.Zero
        : IsCut ? TimeSpan.MaxValue
        : !IsUp ? time.GetUtcNow() - source.StartedAt
        : Facts is { Backlog: > 0 } facts ? facts.Lag
        : TimeSpan.Zero;

    /// <inheritdoc cref="LinkMeter.Measured"/>
    public Action<TimeSpan>? Measured
    {
        get => Meter.Measured;
        set => Meter.Measured = value;
    }

    public void Cut() => Conditions = Conditions with { Cut = true };

    public void Mend() => Conditions = Conditions with { Cut = false };

    /// <summary>Both ends of this transfer are these.</summary>
    internal bool Connects(LiveSite source, LiveSite target) => connectedSource == source && connectedTarget == target;

    /// <summary>Sends a published message, unless the link is down.</summary>
    internal void Send(ChannelMessage message) => outbox?.Add(message);

    void ILink.Connected(LiveSite source, LiveSite target, long acknowledged)
    {
        Meter.StartAt(acknowledged);
        (connectedSource, connectedTarget) = (source, target);
        IsUpChanged?.Invoke();
    }

    void ILink.TrimSource(LiveSite source) => Source.Trim(source);

    Task ILink.RenewSourceAsync(LiveSite source, CancellationToken ct) => Source.RenewAsync(source, ct);

    bool ILink.SourceHears(LiveSite source, ReplicaId replica) => Source.Peers.Incoming.Exists(incoming =>
        incoming.Source.Live is { } from && from.Writer.Primary.Replica.Self == replica && incoming.Connects(from, source));

    void ILink.Deliver(ChannelMessage message) => Target.Broker.Publish(message);

    /// <summary>One of the sites has come or gone.</summary>
    public void Wake()
    {
        lock (gate)
        {
            changed.TrySetResult();
            changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stop.Dispose();
    }

    private async Task RunAsync()
    {
        while (!stop.IsCancellationRequested)
        {
            Task next;
            lock (gate)
            {
                next = changed.Task;
            }

            if (IsCut || Source.Live is not { } source || Target.Live is not { } target)
            {
                await next.WaitAsync(stop.Token);
                continue;
            }

            using var ends = CancellationTokenSource.CreateLinkedTokenSource(stop.Token, source.Ended, target.Ended);
            lock (gate)
            {
                transfer = ends;
            }

            try
            {
                // A cut that came before there was something to cancel.
                if (!IsCut)
                {
                    await new LinkTransfer(this, source, target, outbox = new(), time, logger).RunAsync(ends.Token);
                }
            }
            catch (Exception e) when (e is OperationCanceledException or ObjectDisposedException or InvalidDataException or IOException)
            {
                if (!ends.IsCancellationRequested)
                {
                    Log.Broke(logger, Source.Site, Target.Site, e.Message);
                }
            }
            finally
            {
                lock (gate)
                {
                    transfer = null;
                }

                (connectedSource, connectedTarget, outbox) = (null, null, null);
                IsUpChanged?.Invoke();
            }

            await Task.Delay(Retry, time, stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The link from {Source} to {Target} broke: {Error}")]
        public static partial void Broke(ILogger logger, string source, string target, string error);
    }
}
