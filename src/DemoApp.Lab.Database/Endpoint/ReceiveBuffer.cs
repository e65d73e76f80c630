using System.Net.Sockets;
using DemoApp.Lab.Database.Resp;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>
/// Bytes received and not yet consumed, in one piece. It grows only by what has really come: who announces a large value and sends none of
/// it holds no memory.
/// </summary>
internal sealed class ReceiveBuffer
{
    private const int Initial = 16 * 1024;

    /// <summary>Redis' own limit of a command's buffer.</summary>
    private const int Largest = 1024 * 1024 * 1024;

    private readonly ByteBuffer data = new(Initial, Initial * 4);
    private int start;
    private Task<int>? underWay;
    private bool hasReadAhead;

    public Span<byte> Span => data.Span[start..];

    public void Consume(int count) => start += count;

    /// <summary>Waits for more; false when the other side has ended.</summary>
    public ValueTask<bool> ReceiveAsync(Socket socket, CancellationToken ct)
    {
        if (hasReadAhead)
        {
            hasReadAhead = false;
            return new(true);
        }

        return ReadAsync(socket, ct);
    }

    /// <summary>
    /// Reads ahead until a task completes or the buffer holds <paramref name="maxBytes"/>. The next <see cref="ReceiveAsync"/> reports
    /// what arrived.
    /// </summary>
    /// <returns>False if the client has ended its side.</returns>
    public async ValueTask<bool> ReadAheadAsync(Socket socket, Task until, int maxBytes, CancellationToken ct)
    {
        while (data.Length - start < maxBytes)
        {
            if (underWay is null)
            {
                MakeRoom();
                underWay = socket.ReceiveAsync(data.GetMemory(), SocketFlags.None, ct).AsTask();
            }

            if (await Task.WhenAny(until, underWay) == until)
            {
                return true;
            }

            if (!await ReadAsync(socket, ct))
            {
                return false;
            }

            hasReadAhead = true;
        }

        return true;
    }

    /// <summary>Drops the buffered bytes, and all that arrive until the client ends its side.</summary>
    public async Task DiscardAsync(Socket socket, CancellationToken ct)
    {
        do
        {
            start = data.Length;
        }
        while (await ReadAsync(socket, ct));
    }

    private async ValueTask<bool> ReadAsync(Socket socket, CancellationToken ct)
    {
        if (underWay is { } begun)
        {
            underWay = null;
            return Take(await begun);
        }

        MakeRoom();
        return Take(await socket.ReceiveAsync(data.GetMemory(), SocketFlags.None, ct));
    }

    private bool Take(int read)
    {
        data.Advance(read);
        return read > 0;
    }

    private void MakeRoom()
    {
        if (start == data.Length)
        {
            data.Clear();
            start = 0;
        }
        else if (data.Free == 0 && start >= data.Length / 2)
        {
            data.RemoveFirst(start);
            start = 0;
        }
        else if (data.Free == 0 && data.Length >= Largest)
        {
            throw new RequestException("a command is larger than allowed");
        }
    }
}
