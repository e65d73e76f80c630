using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace DemoApp.EndToEnd.Running;

/// <summary>WebDriver BiDi: commands with a number, and answers that carry it, as JSON over one socket. Events are not asked for.</summary>
internal sealed class BiDi : IAsyncDisposable
{
    private readonly ClientWebSocket socket = new();
    private readonly ConcurrentDictionary<int, TaskCompletionSource<JsonNode>> waiting = [];
    private readonly SemaphoreSlim sending = new(1, 1);
    private readonly CancellationTokenSource stop = new();
    private Task reading = Task.CompletedTask;
    private int last;

    public static async Task<BiDi> ConnectAsync(Uri address)
    {
        var driver = new BiDi();
        await driver.socket.ConnectAsync(address, driver.stop.Token);
        driver.reading = driver.ReadAsync();
        return driver;
    }

    /// <param name="parameters">A JSON object.</param>
    public async Task<JsonNode> SendAsync(string method, JsonNode parameters)
    {
        var id = Interlocked.Increment(ref last);
        var answer = waiting[id] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        var command = new JsonObject { ["id"] = id, ["method"] = method, ["params"] = parameters };
        await sending.WaitAsync(stop.Token);
        try
        {
            await socket.SendAsync(JsonSerializer.SerializeToUtf8Bytes(command), WebSocketMessageType.Text, true, stop.Token);
        }
        finally
        {
            sending.Release();
        }
        var result = await answer.Task.WaitAsync(Until.Timeout);
        return result["type"]?.GetValue<string>() == "error"
            ? throw new InvalidOperationException($"{method}: {result["error"]}: {result["message"]}")
            : result["result"]!;
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await reading;
        socket.Dispose();
        sending.Dispose();
        stop.Dispose();
    }

    private async Task ReadAsync()
    {
        try
        {
            using var message = new MemoryStream();
            var part = new byte[64 * 1024];
            while (true)
            {
                var read = await socket.ReceiveAsync(part.AsMemory(), stop.Token);
                if (read.MessageType == WebSocketMessageType.Close)
                {
                    return;
                }
                message.Write(part, 0, read.Count);
                if (read.EndOfMessage)
                {
                    Answered(JsonNode.Parse(message.GetBuffer().AsSpan(0, (int)message.Length))!);
                    message.SetLength(0);
                }
            }
        }
        catch (Exception e) when (e is OperationCanceledException or WebSocketException)
        {
            // The browser has gone, or we go.
        }
    }

    private void Answered(JsonNode message)
    {
        if (message["id"]?.GetValue<int>() is { } id && waiting.TryRemove(id, out var command))
        {
            command.SetResult(message);
        }
    }
}
