using System.IO.Pipelines;
using System.Text.Encodings.Web;
using System.Text.Unicode;
using RazorSlices;

namespace DemoApp.Platform.Html;

/// <summary>
/// Sends a Razor template as the response. A slice can stream itself, but this renders it into a buffer first, so that the response has a
/// Content-Length and an exception in the template still gets an error page.
/// </summary>
internal sealed class HtmlResult(RazorSlice page, int statusCode = StatusCodes.Status200OK) : IResult
{
    /// <summary>The default encoder would turn every letter outside ASCII into a numeric entity.</summary>
    private static readonly HtmlEncoder Encoder = HtmlEncoder.Create(UnicodeRanges.All);

    /// <summary>The writer never pauses, because nothing reads before the page is complete. One segment holds the shop page.</summary>
    private static readonly PipeOptions BufferOptions = new(pauseWriterThreshold: 0, minimumSegmentSize: 32 * 1024);

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var buffer = new Pipe(BufferOptions);
        page.HttpContext = httpContext;
        await page.RenderAsync(buffer.Writer, Encoder, httpContext.RequestAborted);
        await buffer.Writer.CompleteAsync();
        var html = (await buffer.Reader.ReadAsync()).Buffer;

        var response = httpContext.Response;
        response.StatusCode = statusCode;
        response.ContentType = "text/html; charset=utf-8";
        response.ContentLength = html.Length;
        foreach (var segment in html)
        {
            await response.Body.WriteAsync(segment, httpContext.RequestAborted);
        }
        await buffer.Reader.CompleteAsync();
    }
}
