using System.Net;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester;

/// <summary>Requests each URL five times a second. Like real users, it does not wait for earlier requests to end.</summary>
internal sealed class RequestLoad : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly List<RequestSample> samples = [];
    private readonly CancellationTokenSource stop = new();
    private readonly RequestTemplate template;
    private readonly WireLog log;
    private readonly HttpClient client = CreateClient();
    private readonly PeriodicTimer timer;
    private readonly Task running;

    public RequestLoad(RequestTemplate template, WireLog log, TimeProvider time)
    {
        (this.template, this.log) = (template, log);
        // The URLs take turns, so that a command can be attributed to the request that caused it.
        timer = new(Interval / Math.Clamp(template.Urls.Count, 1, 100), time);
        running = RunAsync();
    }

    public static HttpClient CreateClient()
    {
        // A service on this machine usually has a development certificate that nobody has trusted in CI.
        var handler = new HttpClientHandler
        {
            AllowAutoRedirect = false,
            ServerCertificateCustomValidationCallback = (request, _, _, errors) => errors == default || request.RequestUri!.IsLoopback,
        };
        return new(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    /// <returns>Null if the status is below 400; otherwise the status or the network error.</returns>
    public static async Task<string?> SendAsync(HttpClient client, RequestTemplate template, string url, CancellationToken ct)
    {
        try
        {
            using var request = template.Create(url);
            using var response = await client.SendAsync(request, ct);
            return response.StatusCode < HttpStatusCode.BadRequest ? null : $"status {(int)response.StatusCode}";
        }
        catch (HttpRequestException e)
        {
            return e.GetBaseException().Message.TrimEnd('.');
        }
    }

    /// <summary>Returns the requests that had not ended by then, in the order in which they started.</summary>
    public IReadOnlyList<RequestSample> Read(TimeSpan since)
    {
        lock (samples)
        {
            return [.. samples.Where(sample => !(sample.EndedAt < since))];
        }
    }

    /// <summary>Sends no more requests. The task completes when all have ended.</summary>
    public Task DrainAsync()
    {
        timer.Dispose();
        return running;
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await DrainAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        client.Dispose();
        stop.Dispose();
    }

    private async Task RunAsync()
    {
        List<Task> requests = [];
        while (template.Urls.Count > 0 && await timer.WaitForNextTickAsync())
        {
            requests.Add(SampleAsync(template.Urls[requests.Count % template.Urls.Count]));
        }
        await Task.WhenAll(requests);
    }

    private async Task SampleAsync(string url)
    {
        int index;
        lock (samples)
        {
            index = samples.Count;
            samples.Add(new(url, log.Now));
        }
        var error = await SendAsync(client, template, url, stop.Token);
        lock (samples)
        {
            samples[index] = samples[index] with { EndedAt = log.Now, Error = error };
        }
    }
}
