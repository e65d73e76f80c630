using System.IO.Pipelines;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using Microsoft.AspNetCore.Http.Features;

namespace DemoApp.Auth;

/// <summary>
/// Applies <see cref="ContextMask"/> to every response, so that no endpoint can forget it. Only an endpoint that has declared
/// <see cref="NoPrivateText"/> is left alone. Buffering a response costs no measurable CPU time.
/// </summary>
internal sealed class ContextMaskMiddleware(RequestDelegate next, ContextMask mask)
{
    public async Task InvokeAsync(HttpContext http)
    {
        var original = http.Features.GetRequiredFeature<IHttpResponseBodyFeature>();
        var body = new SwitchedBody(http, mask, original);
        http.Features.Set<IHttpResponseBodyFeature>(body);
        try
        {
            await next(http);
        }
        finally
        {
            http.Features.Set(original);
        }

        if (await body.ReadBufferAsync() is { Length: > 0 } buffered)
        {
            var shown = mask.AppliesTo(http.User) ? mask.Apply(buffered) : ContextMask.Unwrap(buffered);
            http.Response.ContentLength = shown.Length;
            await http.Response.Body.WriteAsync(shown);
        }
    }

    /// <summary>
    /// Leads a response into a buffer, or straight to the client. It decides when something is written, because only then are the endpoint
    /// and the caller known.
    /// </summary>
    private sealed class SwitchedBody(HttpContext http, ContextMask mask, IHttpResponseBodyFeature client) : IHttpResponseBodyFeature
    {
        private StreamResponseBodyFeature? buffer;

        public Stream Stream => Destination.Stream;

        public PipeWriter Writer => Destination.Writer;

        private IHttpResponseBodyFeature Destination => NeedsBuffer ? buffer ??= new(new MemoryStream()) : client;

        private bool NeedsBuffer => !IsDeclaredPublic && (mask.AppliesTo(http.User) || MayHaveQuotes);

        private bool MayHaveQuotes => http.Features.Get<NoQuotes>() is null;

        private bool IsDeclaredPublic =>
            http.GetEndpoint()?.Metadata.GetMetadata<NoPrivateText>() is not null && FailureMark.Of(http) is null;

        public void DisableBuffering() => Destination.DisableBuffering();

        public Task StartAsync(CancellationToken cancellationToken = default) => Destination.StartAsync(cancellationToken);

        public Task SendFileAsync(string path, long offset, long? count, CancellationToken cancellationToken = default) =>
            Destination.SendFileAsync(path, offset, count, cancellationToken);

        public Task CompleteAsync() => Destination.CompleteAsync();

        public async ValueTask<byte[]> ReadBufferAsync()
        {
            if (buffer is null)
            {
                return [];
            }

            await buffer.CompleteAsync();
            return ((MemoryStream)buffer.Stream).ToArray();
        }
    }
}
