using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace DemoApp.Kubernetes;

/// <summary>Reads tables from one API server with the client's own connection and credentials.</summary>
internal sealed class ApiReader(ClusterClient way)
{
    private const string Plain = "application/json";
    private const string Table = $"{Plain};as=Table;v=v1;g=meta.k8s.io,{Plain}";
    private const int WatchSeconds = 20;

    /// <summary>
    /// The server is asked to end each watch, and to be asked anew, after a while: one that it has not ended by then goes over a
    /// connection that died without a word. A quiet collection looks the same, so nothing else would tell.
    /// </summary>
    public static TimeSpan WatchLimit => TimeSpan.FromSeconds(WatchSeconds + 5);

    /// <returns>Null when the server does not know the collection (404): the definition is not installed.</returns>
    /// <exception cref="ApiAnswerException">The server refused.</exception>
    public async Task<KubernetesTable?> ListAsync(string path, CancellationToken ct) =>
        await ReadAsync(path, Table, ct) is { } table ? KubernetesTable.Read(table) : null;

    /// <summary>What the server says of its own APIs, under a path such as <c>apis</c>.</summary>
    /// <returns>Null when it has nothing there.</returns>
    /// <exception cref="ApiAnswerException">The server refused.</exception>
    public Task<JsonElement?> DiscoverAsync(string path, CancellationToken ct) => ReadAsync(path, Plain, ct);

    /// <summary>Events after a version, until the server ends the watch.</summary>
    /// <param name="begun">Called once the server has agreed.</param>
    /// <exception cref="ApiAnswerException">The server refused, or the version is too old.</exception>
    public async IAsyncEnumerable<(string Type, JsonElement Table)> WatchAsync(
        string path, string version, Action begun, [EnumeratorCancellation] CancellationToken ct)
    {
        var query = $"{path}&watch=true&allowWatchBookmarks=true&timeoutSeconds={WatchSeconds}&resourceVersion={version}";
        using var answer = await SendAsync(query, Table, HttpCompletionOption.ResponseHeadersRead, ct);
        await EnsureAsync(answer, ct);
        begun();
        using var lines = new StreamReader(await answer.Content.ReadAsStreamAsync(ct));
        while (await lines.ReadLineAsync(ct) is { } line)
        {
            using var document = JsonDocument.Parse(line);
            var (type, obj) =
                (document.RootElement.GetProperty("type").GetString() ?? "", document.RootElement.GetProperty("object").Clone());
            if (type == "ERROR")
            {
                throw new ApiAnswerException(KubernetesRow.Text(obj, "message") ?? "the watch ended with an error");
            }
            yield return (type, obj);
        }
    }

    private async Task<JsonElement?> ReadAsync(string path, string accept, CancellationToken ct)
    {
        using var answer = await SendAsync(path, accept, HttpCompletionOption.ResponseContentRead, ct);
        if (answer.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
        await EnsureAsync(answer, ct);
        using var document = await JsonDocument.ParseAsync(await answer.Content.ReadAsStreamAsync(ct), cancellationToken: ct);
        return document.RootElement.Clone();
    }

    private async Task<HttpResponseMessage> SendAsync(string path, string accept, HttpCompletionOption completion, CancellationToken ct)
    {
        var connection = way.Current;
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(connection.Address, path));
        // TLS asks for the name that the request is for.
        request.Headers.Host = connection.ServerName;
        request.Headers.TryAddWithoutValidation("Accept", accept);
        if (connection.Credentials is { } credentials)
        {
            await credentials.ProcessHttpRequestAsync(request, ct);
        }
        return await connection.Http.SendAsync(request, completion, ct);
    }

    private static async Task EnsureAsync(HttpResponseMessage answer, CancellationToken ct)
    {
        if (!answer.IsSuccessStatusCode)
        {
            var text = await answer.Content.ReadAsStringAsync(ct);
            var reason = answer.StatusCode == HttpStatusCode.Unauthorized
                ? "it rejected the token or client certificate. Check whether it has expired, and sign in again"
                : MessageOf(text);
            throw new ApiAnswerException($"the API server returned {(int)answer.StatusCode}: {reason}")
            {
                Forbidden = answer.StatusCode == HttpStatusCode.Forbidden,
                Unauthorized = answer.StatusCode == HttpStatusCode.Unauthorized,
                RetryAfter = RetryAfterHandler.WaitOf(answer),
            };
        }
    }

    /// <summary>The sentence in a Status; the text itself when it is none.</summary>
    public static string MessageOf(string text)
    {
        try
        {
            using var document = JsonDocument.Parse(text);
            return KubernetesRow.Text(document.RootElement, "message") ?? text;
        }
        catch (JsonException)
        {
            return text.Trim();
        }
    }
}

/// <summary>An API server answered, but not what was asked for.</summary>
internal sealed class ApiAnswerException(string message, Exception? cause = null) : Exception(message, cause)
{
    /// <summary>The account may not ask that: the server itself is well.</summary>
    public bool Forbidden { get; init; }

    /// <summary>Whether the request may have taken effect, although no reply came.</summary>
    public bool IsReplyLost { get; init; }

    /// <summary>The server does not know who asks.</summary>
    public bool Unauthorized { get; init; }

    /// <summary>The server is busy and wants to be asked again after this; null: it says no such thing.</summary>
    public TimeSpan? RetryAfter { get; init; }
}
