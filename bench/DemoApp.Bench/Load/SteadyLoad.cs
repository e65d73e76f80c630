using System.Diagnostics;

namespace DemoApp.Bench.Load;

/// <summary>The result of one request.</summary>
/// <param name="Seconds">Counts from when the request was due. It is infinite without an answer, so no statistic can miss that.</param>
/// <param name="IsSuccess">The answer was a page, or the redirect after a write.</param>
/// <param name="SentLate">The part of <paramref name="Seconds"/> that passed before the request was sent, because this process stalled.</param>
internal readonly record struct Response(double Seconds, bool IsSuccess, double SentLate);

/// <summary>
/// Sends requests at a fixed rate, whatever happens to the earlier ones, and accounts for each. wrk cannot measure an outage: it sends
/// less while the server stalls, and leaves timed-out and unfinished requests out of its latencies.
/// </summary>
internal sealed class SteadyLoad(Uri shop) : IDisposable
{
    public const int TimeoutSeconds = 10;

    // Spare connections close soon, so that they do not count among the server's open files.
    private readonly HttpClient http = new(
        new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false, PooledConnectionIdleTimeout = TimeSpan.FromSeconds(2) })
    {
        BaseAddress = shop,
        Timeout = TimeSpan.FromSeconds(TimeoutSeconds),
    };

    /// <summary>Sends until the task completes, then waits for the requests in flight. Results are in sending order.</summary>
    public Task<Response[]> RunAsync(int perSecond, Func<int, HttpRequestMessage> request, Task until) =>
        ScheduleAsync(perSecond, (number, due) => SendAsync(request(number), due), until);

    /// <param name="send">Gets its number, and the Stopwatch timestamp at which it was due.</param>
    public static async Task<T[]> ScheduleAsync<T>(int perSecond, Func<int, long, Task<T>> send, Task until)
    {
        var started = Stopwatch.GetTimestamp();
        List<Task<T>> sent = [];
        while (!until.IsCompleted)
        {
            var due = started + (sent.Count * Stopwatch.Frequency / perSecond);
            if (Stopwatch.GetTimestamp() < due)
            {
                await Runs.WaitAsync(0.001, CancellationToken.None);
                continue;
            }
            sent.Add(send(sent.Count, due));
        }
        await until;
        return await Task.WhenAll(sent);
    }

    /// <summary>Sends and disposes one request. <paramref name="due"/> is a Stopwatch timestamp.</summary>
    public async Task<Response> SendAsync(HttpRequestMessage request, long due)
    {
        var late = Stopwatch.GetElapsedTime(due).TotalSeconds;
        using (request)
        {
            try
            {
                using var response = await http.SendAsync(request);
                return new(Stopwatch.GetElapsedTime(due).TotalSeconds, (int)response.StatusCode < 400, late);
            }
            catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
            {
                return new(double.PositiveInfinity, IsSuccess: false, late);
            }
        }
    }

    public static HttpRequestMessage Get(string path) => new(HttpMethod.Get, path);

    public static FormUrlEncodedContent CartForm(string action, string product) =>
        new(new Dictionary<string, string> { ["action"] = action, ["product"] = product, ["quantity"] = "7" });

    public void Dispose() => http.Dispose();
}
