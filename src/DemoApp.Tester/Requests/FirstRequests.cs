using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Requests;

/// <summary>
/// Asks each URL until it has served once. An application that has not connected to the test's Redis may be writing to its user's, so
/// a request that failed there is repeated ever more slowly.
/// </summary>
/// <param name="send">Sends one request to a URL.</param>
internal sealed class FirstRequests(IEnumerable<string> urls, Func<string, Task<RequestSample>> send, WireLog log)
{
    private static readonly TimeSpan FirstDelay = TimeSpan.FromSeconds(0.5);

    /// <summary>A URL waits this long for the response of the one before it, which may set a cookie that it needs.</summary>
    private static readonly TimeSpan TurnTimeout = TimeSpan.FromSeconds(5);

    private readonly List<UrlState> states = [.. urls.Select(url => new UrlState(url))];

    /// <summary>Sends the requests that are due.</summary>
    /// <param name="hasConnected">Whether anything has connected to the test's Redis.</param>
    /// <returns>Why the first URL that has not served does not; null once all have.</returns>
    public string? Poll(bool hasConnected)
    {
        foreach (var state in states)
        {
            state.ReadResponse();
            if (state is { Pending: null, Last: not { Succeeded: true } } && (hasConnected || log.Now >= state.DueAt))
            {
                (state.Pending, state.SentAt) = (send(state.Url), log.Now);
            }
            if (state.Arrivals == 0 && log.Now - state.SentAt < TurnTimeout)
            {
                break;
            }
        }
        return states.Select(state => state.Problem).FirstOrDefault(problem => problem is not null);
    }

    private sealed class UrlState(string url)
    {
        public string Url => url;

        public Task<RequestSample>? Pending { get; set; }

        public TimeSpan SentAt { get; set; }

        public RequestSample? Last { get; private set; }

        /// <summary>How many of the requests that have ended may have reached the application.</summary>
        public int Arrivals { get; private set; }

        public TimeSpan DueAt { get; private set; }

        public string? Problem => Last switch
        {
            null => $"{url} did not respond.",
            { Succeeded: true } => null,
            { Status: { } status } => $"{url} answers {status}.",
            _ => $"{url} did not respond: {Last.NetworkError}.",
        };

        public void ReadResponse()
        {
            if (Pending is not { IsCompletedSuccessfully: true, Result: var response })
            {
                return;
            }
            (Pending, Last) = (null, response);
            if (!response.FailedToConnect)
            {
                // The exponent has a limit, because the quick repeats after a connection count too.
                DueAt = response.EndedAt!.Value + (FirstDelay * Math.Pow(2, Math.Min(Arrivals++, 20)));
            }
        }
    }
}
