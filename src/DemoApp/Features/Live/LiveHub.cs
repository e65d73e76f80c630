using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.SignalR;

namespace DemoApp.Features.Live;

/// <summary>The feed over SignalR: one stream, <c>Feed(after)</c>. Takes no commands.</summary>
internal sealed class LiveHub(LiveFeeds feeds, LiveClients clients) : Hub
{
    /// <summary>Of what a browser sends: it has one thing to say, and that is short.</summary>
    public const int LargestMessage = 4 * 1024;

    /// <summary>A page needs one; one that resumes may have its last one open still.</summary>
    private const int MostFeeds = 4;
    private static readonly object Feeds = new();

    public override Task OnConnectedAsync()
    {
        Context.Items[Feeds] = new StrongBox<int>();
        return base.OnConnectedAsync();
    }

    /// <param name="after">Id of the last message received, <c>epoch-sequence</c>; null for a snapshot first.</param>
    public async IAsyncEnumerable<LiveMessage> Feed(string? after, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var open = (StrongBox<int>)Context.Items[Feeds]!;
        clients.HubCame();
        try
        {
            if (Interlocked.Increment(ref open.Value) > MostFeeds)
            {
                // Ended without a word: an exception would be an error in the log each time, and who asks so decides how often.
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
