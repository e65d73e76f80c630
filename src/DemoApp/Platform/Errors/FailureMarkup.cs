using System.Buffers;
using System.Globalization;
using System.Text;

namespace DemoApp.Platform.Errors;

/// <summary>
/// A fail page as UTF-8 but for what is another's on each: the time, and the trace id.
/// </summary>
internal sealed record FailureMarkup(byte[] BeforeTime, byte[] BeforeTrace, byte[] AfterTrace)
{
    /// <summary>As a browser reads it.</summary>
    public const string TimeFormat = "yyyy-MM-ddTHH:mm:ss.fffZ";

    private const int TimeLength = 24;

    public async ValueTask WriteAsync(HttpResponse response, Failure failure, bool withBody, CancellationToken cancellationToken)
    {
        response.ContentType = "text/html; charset=utf-8";
        response.ContentLength = BeforeTime.Length + TimeLength + BeforeTrace.Length + failure.TraceId.Length + AfterTrace.Length;
        if (withBody)
        {
            Write(response.BodyWriter, failure);
            await response.BodyWriter.FlushAsync(cancellationToken);
        }
    }

    private void Write(IBufferWriter<byte> body, Failure failure)
    {
        Span<byte> time = stackalloc byte[TimeLength];
        failure.At.UtcDateTime.TryFormat(time, out _, TimeFormat, CultureInfo.InvariantCulture);
        body.Write(BeforeTime);
        body.Write(time);
        body.Write(BeforeTrace);
        // Hexadecimal, or the server's own letters, digits and colons.
        Encoding.ASCII.GetBytes(failure.TraceId, body);
        body.Write(AfterTrace);
    }
}
