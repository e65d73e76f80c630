using System.Net.WebSockets;
using System.Text;

namespace DemoApp.Bench.Soak;

/// <summary>
/// Browsers that follow the feed, half by server-sent events and half by the hub, lose their connection after some seconds, and come
/// again: some from where they were, some anew, some without a word of goodbye.
/// </summary>
internal sealed class Followers(Uri program, HttpClient http)
{
    private const int Most = 12;
    private const char End = '\u001e';
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);
    private int came;
    private int turnedAway;

    public int Came => came;

    /// <summary>Who met no feed although the program was there.</summary>
    public int TurnedAway => turnedAway;

    public Task RunAsync(CancellationToken until) => Task.WhenAll(Enumerable.Range(0, Most).Select(n => FollowAsync(n, until)));

    private async Task FollowAsync(int number, CancellationToken until)
    {
        string? last = null;
        while (!until.IsCancellationRequested)
        {
            using var stay = CancellationTokenSource.CreateLinkedTokenSource(until);
            stay.CancelAfter(TimeSpan.FromSeconds(1 + Random.Shared.NextDouble() * 7));
            Interlocked.Increment(ref came);
            try
            {
                last = number % 2 == 0 ? await EventsAsync(last, stay.Token) : await HubAsync(last, stay.Token);
            }
            catch (Exception e) when (stay.IsCancellationRequested && e is OperationCanceledException or WebSocketException or IOException)
            {
                // It left by itself. Cancelling aborts a WebSocket, so if a message arrives at that moment, the next receive throws.
            }
            catch (Exception e) when (e is HttpRequestException or WebSocketException or IOException)
            {
                Interlocked.Increment(ref turnedAway);
                await Console.Error.WriteLineAsync($"Follower {number} was rejected: {e}");
            }
            await Task.Delay(Pause, TimeProvider.System, until).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <returns>The id of the last message, to go on from; null every third time: anew.</returns>
    private async Task<string?> EventsAsync(string? last, CancellationToken stay)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/v1/live/stream");
        if (last is not null)
        {
            request.Headers.Add("Last-Event-ID", last);
        }
        using var answer = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, stay);
        answer.EnsureSuccessStatusCode();
        using var lines = new StreamReader(await answer.Content.ReadAsStreamAsync(stay));
        try
        {
            while (await lines.ReadLineAsync(stay) is { } line)
            {
                last = line.StartsWith("id:", StringComparison.Ordinal) ? line[3..].Trim() : last;
            }
        }
        catch (OperationCanceledException)
        {
            // Its time is up.
        }
        return Random.Shared.Next(3) == 0 ? null : last;
    }

    private async Task<string?> HubAsync(string? last, CancellationToken stay)
    {
        using var socket = new ClientWebSocket();
        await socket.ConnectAsync(new UriBuilder(program) { Scheme = "ws", Path = "/hubs/live" }.Uri, stay);
        await SayAsync(socket, """{"protocol":"json","version":1}""", stay);
        await SayAsync(socket, """{"type":4,"invocationId":"1","target":"Feed","arguments":[null]}""", stay);
        var buffer = new byte[16 * 1024];
        try
        {
            while ((await socket.ReceiveAsync(buffer, stay)).MessageType != WebSocketMessageType.Close)
            {
            }
        }
        catch (OperationCanceledException) when (Random.Shared.Next(2) == 0)
        {
            socket.Abort();
        }
        return last;
    }

    private static Task SayAsync(ClientWebSocket socket, string words, CancellationToken stay) =>
        socket.SendAsync(Encoding.UTF8.GetBytes(words + End), WebSocketMessageType.Text, true, stay);
}
