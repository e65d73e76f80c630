using System.Globalization;
using System.Net.Sockets;
using System.Text;

namespace DemoApp.Tests.Platform.Fuzzing;

/// <summary>HTTP by hand: a client library would not send half of what is tried here.</summary>
internal static class RawHttp
{
    private const int Enough = 64 * 1024;

    /// <returns>The status code and the begin of the answer; 0 where the connection was closed without one.</returns>
    public static async Task<(int Status, string Text)> AskAsync(Uri address, ReadOnlyMemory<byte> request, CancellationToken ct, bool wholeAnswer = false)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(address.Host, address.Port, ct);
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(ct);
        patience.CancelAfter(Until.Timeout);
        var text = new StringBuilder();
        try
        {
            for (var left = request; left.Length > 0;)
            {
                left = left[await socket.SendAsync(left, patience.Token)..];
            }
        }
        catch (SocketException)
        {
            // It had seen enough of it; its answer is there to be read.
        }
        try
        {
            var buffer = new byte[8192];
            while (text.Length < Enough && await socket.ReceiveAsync(buffer, patience.Token) is > 0 and var read)
            {
                text.Append(Encoding.Latin1.GetString(buffer, 0, read));
                if (!wholeAnswer && text.ToString().Contains("\r\n\r\n", StringComparison.Ordinal))
                {
                    break;
                }
            }
        }
        catch (SocketException)
        {
            // Closed with what was read.
        }
        var answer = text.ToString();
        return (answer.StartsWith("HTTP/1.", StringComparison.Ordinal) && int.TryParse(answer.AsSpan(9, 3), CultureInfo.InvariantCulture, out var status) ? status : 0, answer);
    }
}
