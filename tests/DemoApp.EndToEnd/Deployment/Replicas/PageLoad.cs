using System.Collections.Concurrent;
using System.Diagnostics;

namespace DemoApp.EndToEnd.Deployment.Replicas;

/// <summary>Attendees who refresh without pause, and buy; every answer is counted.</summary>
internal sealed class PageLoad : IAsyncDisposable
{
    /// <summary>
    /// All share one cart, which takes 1,200 changes within twice Testdb:Deadline. With GenerousLimits, that is 150 a second.
    /// </summary>
    private const int MaxChangesPerSecond = 100;

    private readonly CancellationTokenSource end = new();
    private readonly HttpClient http;
    private readonly Task[] attendees;
    private int answered;

    /// <param name="buys">Whether they also send what must not be asked twice.</param>
    public PageLoad(Uri address, int count, bool buys)
    {
        http = new(new SocketsHttpHandler { AllowAutoRedirect = false }) { BaseAddress = address };
        var changeInterval = TimeSpan.FromSeconds(count) / MaxChangesPerSecond;
        attendees = [.. Enumerable.Range(0, count).Select(_ => Task.Run(() => RefreshAsync(buys, changeInterval)))];
    }

    public int Answered => Volatile.Read(ref answered);

    /// <summary>What was no page: its status, or why there was none.</summary>
    public ConcurrentQueue<string> Failed { get; } = [];

    public async ValueTask DisposeAsync()
    {
        await end.CancelAsync();
        await Task.WhenAll(attendees);
        http.Dispose();
        end.Dispose();
    }

    private async Task RefreshAsync(bool buys, TimeSpan changeInterval)
    {
        var sinceChange = Stopwatch.StartNew();
        while (!end.IsCancellationRequested)
        {
            await AskAsync(() => new(HttpMethod.Get, "/"), 200);
            if (buys && sinceChange.Elapsed >= changeInterval)
            {
                sinceChange.Restart();
                await AskAsync(
                    () => new(HttpMethod.Post, "/api/v1/sites/demo-clustera/cart")
                    {
                        Content = new StringContent("""{"product":"mug","quantity":1}""", System.Text.Encoding.UTF8, "application/json"),
                    },
                    200);
            }
        }
    }

    private async Task AskAsync(Func<HttpRequestMessage> make, int due)
    {
        try
        {
            using var request = make();
            using var answer = await http.SendAsync(request, end.Token);
            Interlocked.Increment(ref answered);
            if ((int)answer.StatusCode != due)
            {
                var body = await answer.Content.ReadAsStringAsync(end.Token);
                Failed.Enqueue($"{request.Method} {request.RequestUri}: {(int)answer.StatusCode} {body[..Math.Min(body.Length, 300)]}");
            }
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
            // The test has seen enough.
        }
        catch (HttpRequestException e)
        {
            Failed.Enqueue(e.Message);
        }
    }
}
