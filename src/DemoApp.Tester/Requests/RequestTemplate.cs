using System.Text;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Requests;

/// <summary>The requests to send. In a URL, a header or the body, <c>{n}</c> is a counter and <c>{id}</c> a token.</summary>
internal sealed record RequestTemplate(IReadOnlyList<string> Urls)
{
    private long counter;

    /// <summary>Null means GET, or POST if there is a body, as in curl.</summary>
    public HttpMethod? Method { get; init; }

    public IReadOnlyList<KeyValuePair<string, string>> Headers { get; init; } = [];

    public string? Body { get; init; }

    public HttpMethod EffectiveMethod => Method ?? (Body is null ? HttpMethod.Get : HttpMethod.Post);

    public static string Fill(string text, long n) =>
        text.Replace("{n}", $"{n}", StringComparison.Ordinal).Replace("{id}", RequestToken.Create(n), StringComparison.Ordinal);

    public bool HasToken(string url) =>
        Headers.Select(header => header.Value).Concat([url, Body ?? ""]).Any(text => text.Contains("{id}", StringComparison.Ordinal));

    public long NextNumber() => Interlocked.Increment(ref counter);

    public HttpRequestMessage Create(string url, long n)
    {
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
