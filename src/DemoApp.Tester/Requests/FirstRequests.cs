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

    /// <summary>A request that has waited for this long was not refused.</summary>
    private static readonly TimeSpan HangTime = TimeSpan.FromSeconds(3);

    /// <summary>A service that refuses the request itself for this long is not still starting.</summary>
    private static readonly TimeSpan RefusalTimeout = TimeSpan.FromSeconds(5);

    private readonly List<UrlState> states = [.. urls.Select(url => new UrlState(url, log))];

    /// <summary>The last response of each URL that has had one.</summary>
    public IEnumerable<RequestSample> Responses => states.Select(state => state.Last).OfType<RequestSample>();

    /// <summary>Whether a request is still waiting for its response.</summary>
    public bool IsHanging => states.Exists(state => state.IsHanging);

    /// <summary>Sends the requests that are due.</summary>
    /// <param name="hasConnected">Whether anything has connected to the test's Redis.</param>
    /// <returns>Why the first URL that has not served does not; null once all have.</returns>
    /// <exception cref="AppTestException">That URL keeps refusing the form of the request.</exception>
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
        var first = states.Find(state => state.Problem is not null);
        if (first?.Last?.EndedAt - first?.RefusedSince >= RefusalTimeout)
        {
            throw new AppTestException(
                $"{first!.Problem}\nIt refuses the request itself. Check --method, --header and --data. The test speaks HTTP/1.1.");
        }
        return first?.Problem;
    }

    private sealed class UrlState(string url, WireLog log)
    {
        public string Url => url;

        public Task<RequestSample>? Pending { get; set; }

        public TimeSpan SentAt { get; set; }

        public RequestSample? Last { get; private set; }

        /// <summary>How many of the requests that have ended may have reached the application.</summary>
        public int Arrivals { get; private set; }

        public TimeSpan DueAt { get; private set; }

        /// <summary>Since when each response has refused the request's form; null if the last one did not.</summary>
        public TimeSpan? RefusedSince { get; private set; }

        public bool IsHanging => Pending is { IsCompleted: false } && log.Now - SentAt >= HangTime;

        /// <summary>A refused connection is out of date once a later request has waited for a while.</summary>
        public string? Problem => Last switch
        {
            null => $"{url} did not respond.",
            { Succeeded: true } => null,
            { FailedToConnect: true } when IsHanging => $"{url} did not respond.",
            { Status: { } status, ErrorText: { } text } => $"{url} answers {status}: \"{text}\"",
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
            RefusedSince = response.Status is 400 or 405 or 415 or 426 or 505 ? RefusedSince ?? response.EndedAt : null;
            if (!response.FailedToConnect)
            {
                // The exponent has a limit, because the quick repeats after a connection count too.
                DueAt = response.EndedAt!.Value + (FirstDelay * Math.Pow(2, Math.Min(Arrivals++, 20)));
            }
        }
    }
}
