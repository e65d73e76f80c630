using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.SignalR;

namespace DemoApp.Features.Live;

/// <summary>Serves the feed over SignalR, as the streaming method <c>Feed(after)</c>. The hub accepts no commands.</summary>
internal sealed class LiveHub(LiveFeeds feeds, LiveClients clients) : Hub
{
    /// <summary>A client only ever sends the short invocation of <see cref="Feed"/>.</summary>
    public const int MaxMessageSize = 4 * 1024;

    /// <summary>A connection needs one stream, but its previous stream may still be open while it resumes.</summary>
    private const int MaxStreams = 4;
    private static readonly object StreamCount = new();

    public override Task OnConnectedAsync()
    {
        Context.Items[StreamCount] = new StrongBox<int>();
        return base.OnConnectedAsync();
    }

    /// <param name="after">Id of the last message received, <c>epoch-sequence</c>; null for a snapshot first.</param>
    public async IAsyncEnumerable<LiveMessage> Feed(string? after, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var open = (StrongBox<int>)Context.Items[StreamCount]!;
        clients.HubCame();
        try
        {
            if (Interlocked.Increment(ref open.Value) > MaxStreams)
            {
                // An exception would be logged as an error, so a client could flood the log.
                yield break;
            }
            await foreach (var message in feeds.For(Context.User).SubscribeAsync(after, cancellationToken))
            {
                yield return message;
            }
        }
        finally
        {
            Interlocked.Decrement(ref open.Value);
            clients.HubLeft();
        }
    }
}
