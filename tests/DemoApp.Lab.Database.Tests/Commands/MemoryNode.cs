using DemoApp.Lab.Database;
using DemoApp.Lab.Database.Nodes;
using Microsoft.Extensions.Logging.Abstractions;

namespace DemoApp.Lab.Tests.Database.Commands;

/// <summary>A real Garnet without the endpoint and the writer in front of it.</summary>
internal sealed class MemoryNode : IDisposable
{
    private readonly GarnetNode node = new(new GarnetNodeOptions(), NullLoggerFactory.Instance);
    private readonly PinnedBuffer requests = new();
    private readonly GarnetSession session;

    public MemoryNode() => session = node.Open();

    public RespValue Ask(params byte[][] command)
    {
        RespWriter.WriteCommand(requests, command);
        return Flush().Single();
    }

    /// <summary>Runs commands that are already encoded, and returns their replies.</summary>
    public List<RespValue> Run(ReadOnlySpan<byte> commands)
    {
        requests.Append(commands);
        return Flush();
    }

    public void Dispose() => node.Dispose();

    private List<RespValue> Flush()
    {
        session.Run(requests.Span);
        var replies = new List<RespValue>();
        for (var at = 0; RespReader.TryRead(session.Replies.Span, ref at, out var reply);)
        {
            replies.Add(reply);
        }

        requests.Clear();
        session.Replies.Clear();
        return replies;
    }
}
