using System.Collections.Concurrent;
using System.Net;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Requests;

/// <summary>Requests each URL five times a second. Like real users, it does not wait for earlier requests to end.</summary>
internal sealed class RequestLoad(RequestTemplate template, WireLog log, TimeProvider time) : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly ConcurrentQueue<(RequestSample Open, Task<RequestSample> Ended)> sent = new();
    private readonly CookieContainer cookies = new();
    private HttpClient? sharedClient;
    private bool isHttp10;
    private (PeriodicTimer Timer, CancellationTokenSource Stop, Task Running)? run;

    /// <summary>While it is set, no request begins. Those under way go on.</summary>
    public bool IsPaused { get; set; }

    /// <summary>Starts the requests, or resumes them.</summary>
    public void Start()
    {
        IsPaused = false;
        if (run is null)
        {
            // The URLs take turns, so that a command can be attributed to the request that caused it.
            var timer = new PeriodicTimer(Interval / Math.Clamp(template.Urls.Count, 1, 100), time);
            var stop = new CancellationTokenSource();
            run = (timer, stop, RunAsync(timer, stop.Token));
        }
    }

    /// <param name="timeout">How long to wait for the requests that are under way.</param>
    public async Task StopAsync(TimeSpan timeout)
    {
        if (run is var (timer, stop, running))
        {
            run = null;
            timer.Dispose();
            await running.WaitAsync(timeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await stop.CancelAsync();
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            stop.Dispose();
        }
    }

    /// <summary>Sends one request, which <see cref="Read"/> does not return.</summary>
    public Task<RequestSample> ProbeAsync(string url, CancellationToken ct) =>
        SendAsync(new(url, template.NextNumber(), log.Now), isProbe: true, ct);

    /// <summary>Returns the requests that had not ended by then, in the order in which they started.</summary>
    public IReadOnlyList<RequestSample> Read(TimeSpan since) =>
    [
        .. sent.Select(request => request.Ended.IsCompletedSuccessfully ? request.Ended.Result : request.Open)
            .Where(sample => sample.LastedUntil(since)),
    ];

    public async ValueTask DisposeAsync()
    {
        await StopAsync(TimeSpan.Zero);
        sharedClient?.Dispose();
    }

    private async Task RunAsync(PeriodicTimer timer, CancellationToken ct)
    {
        while (template.Urls.Count > 0 && await timer.WaitForNextTickAsync(CancellationToken.None))
        {
            if (IsPaused)
            {
                continue;
            }
            var sample = new RequestSample(template.Urls[sent.Count % template.Urls.Count], template.NextNumber(), log.Now);
            sent.Enqueue((sample, SendAsync(sample, isProbe: false, ct)));
        }
        await Task.WhenAll(sent.Select(request => request.Ended));
    }

    private async Task<RequestSample> SendAsync(RequestSample sample, bool isProbe, CancellationToken ct)
    {
        // HttpClient would reuse a connection that an HTTP/1.0 server is about to close, and does not retry a POST.
        using var ownClient = isHttp10 ? CreateClient() : null;
        var client = ownClient ?? (sharedClient ??= CreateClient());
        try
        {
            using var request = template.Create(sample.Url, sample.Number);
            using var response = await client.SendAsync(request, ct);
            isHttp10 |= response.Version == HttpVersion.Version10;
            sample = sample with { EndedAt = log.Now, Status = (int)response.StatusCode };
            return isProbe ? await ResponseDetails.AddAsync(sample, response, ct) : sample;
        }
        catch (HttpRequestException e)
        {
            return sample with
            {
                EndedAt = log.Now,
                NetworkError = e.GetBaseException().Message.TrimEnd('.'),
                FailedToConnect = e.HttpRequestError
                    is HttpRequestError.NameResolutionError or HttpRequestError.ConnectionError or HttpRequestError.SecureConnectionError,
            };
        }
        catch (OperationCanceledException)
        {
            return sample with { EndedAt = log.Now };
        }
    }

    private HttpClient CreateClient()
    {
        var handler = new HttpClientHandler
        {
            AllowAutoRedirect = false,
            CookieContainer = cookies,
            // A service on this machine usually has a development certificate that nobody has trusted in CI.
            ServerCertificateCustomValidationCallback = (request, _, _, errors) => errors == default || request.RequestUri!.IsLoopback,
        };
        return new(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }
}
