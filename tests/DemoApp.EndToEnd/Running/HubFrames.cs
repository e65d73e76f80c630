using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Running;

/// <summary>Records what a page receives from the SignalR hub. The page would look the same after a fallback to server-sent events.</summary>
internal sealed class HubFrames
{
    private const char RecordSeparator = '\u001e';

    private readonly ConcurrentQueue<string> frames = [];

    public HubFrames(IPage page) => page.WebSocket += (_, socket) =>
    {
        if (new Uri(socket.Url).AbsolutePath == "/hubs/live")
        {
            socket.FrameReceived += (_, frame) => frames.Enqueue(frame.Text ?? "");
        }
    };

    /// <summary>Returns the cluster of each stream item that announced a change of it.</summary>
    public JsonNode[] ChangesOf(string cluster) =>
    [
        .. string.Concat(frames).Split(RecordSeparator).SkipLast(1)
            .Select(message => JsonNode.Parse(message)!["item"]?["cluster"])
            .OfType<JsonNode>().Where(change => $"{change["name"]}" == cluster),
    ];
}
