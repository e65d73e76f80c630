using System.Text;

namespace DemoApp.Tester;

/// <summary>The requests to send to the application. <c>{n}</c> in a URL, a header or the body stands for a counter.</summary>
internal sealed record RequestTemplate(IReadOnlyList<string> Urls)
{
    private long counter;

    /// <summary>Null means GET, or POST if there is a body, as in curl.</summary>
    public HttpMethod? Method { get; init; }

    public IReadOnlyList<KeyValuePair<string, string>> Headers { get; init; } = [];

    public string? Body { get; init; }

    public HttpMethod EffectiveMethod => Method ?? (Body is null ? HttpMethod.Get : HttpMethod.Post);

    public static string Fill(string text, long n) => text.Replace("{n}", $"{n}", StringComparison.Ordinal);

    public HttpRequestMessage Create(string url)
    {
        var n = Interlocked.Increment(ref counter);
        var request = new HttpRequestMessage(EffectiveMethod, Fill(url, n));
        if (Body is not null)
        {
            var body = Fill(Body, n);
            var type = body.TrimStart() is ['{' or '[', ..] ? "application/json" : "application/x-www-form-urlencoded";
            request.Content = new StringContent(body, Encoding.UTF8, type);
        }
        foreach (var (name, value) in Headers)
        {
            if (!request.Headers.TryAddWithoutValidation(name, Fill(value, n)))
            {
                // .NET keeps headers such as Content-Type with the body.
                request.Content ??= new ByteArrayContent([]);
                request.Content.Headers.Remove(name);
                request.Content.Headers.TryAddWithoutValidation(name, Fill(value, n));
            }
        }
        return request;
    }
}
