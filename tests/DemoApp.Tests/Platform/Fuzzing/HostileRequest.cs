using System.Globalization;
using System.Text;

namespace DemoApp.Tests.Platform.Fuzzing;

/// <summary>One request against one operation, as it goes over the wire.</summary>
internal static class HostileRequest
{
    private static readonly string[] Headers =
    [
        "Accept", "Cookie", "Idempotency-Key", "Last-Event-ID", "Origin", "Sec-Fetch-Site", "X-Forwarded-For", "X-Forwarded-Proto", "Content-Encoding", "Accept-Encoding", "If-None-Match",
        "If-Modified-Since", "Range", "Expect", "Upgrade", "Connection", "Transfer-Encoding", "traceparent", "tracestate", "baggage", "Host", "Content-Length", "Authorization", "X-HTTP-Method-Override", "Priority",
    ];

    private static readonly string[] Types = ["application/json", "application/json; charset=utf-16", "text/plain", "application/x-www-form-urlencoded", "multipart/form-data; boundary=x", "application/json;;", "x"];
    private static readonly string[] Cookies = ["cart", "writes", "demoapp-presenter", ".AspNetCore.Antiforgery"];

    public static byte[] Make(OpenApiOperation operation, HostileValues values, string? passcode)
    {
        var (path, query) = (operation.Path, new List<string>());
        var head = new StringBuilder();
        foreach (var (name, place) in operation.Parameters)
        {
            var text = values.Below(4) == 0 ? "demo-clustera" : values.Text();
            switch (place)
            {
                case "path":
                    path = path.Replace($"{{{name}}}", Short(Encoded(text, values)), StringComparison.Ordinal);
                    break;
                case "query" when values.Below(3) > 0:
                    query.Add($"{name}={Short(Encoded(text, values))}");
                    break;
                case "header" when values.Below(3) > 0:
                    head.Append(CultureInfo.InvariantCulture, $"{name}: {Line(text)}\r\n");
                    break;
            }
        }
        if (values.Below(4) == 0)
        {
            query.Add($"{Short(Encoded(values.Text(), values))}={Short(Encoded(values.Text(), values))}");
        }
        for (var n = values.Below(3); n > 0; n--)
        {
            var header = values.One(Headers);
            head.Append(CultureInfo.InvariantCulture, $"{header}: {(header == "Cookie" ? Cookie(values) : Line(values.Text()))}\r\n");
        }
        var body = operation.Changes ? Body(operation, values) : [];
        if (operation.Changes)
        {
            head.Append(CultureInfo.InvariantCulture, $"Content-Type: {(values.Below(3) > 0 ? Types[0] : values.One(Types))}\r\nContent-Length: {body.Length}\r\n");
        }
        if (passcode is not null)
        {
            head.Append(CultureInfo.InvariantCulture, $"Authorization: Bearer {passcode}\r\n");
        }
        var line = $"{operation.Method} {path}{(query.Count > 0 ? "?" : "")}{string.Join('&', query)} HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n{head}\r\n";
        return [.. Encoding.UTF8.GetBytes(line), .. body];
    }

    private static byte[] Body(OpenApiOperation operation, HostileValues values) => values.Below(6) switch
    {
        0 => values.Bytes(),
        1 => Encoding.UTF8.GetBytes(values.Json()),
        2 => Encoding.Unicode.GetBytes(values.Json()),
        _ => Encoding.UTF8.GetBytes(values.Object(operation.Fields)),
    };

    private static string Cookie(HostileValues values) =>
        string.Join("; ", Enumerable.Range(0, 1 + values.Below(3)).Select(_ => $"{values.One(Cookies)}={(values.Below(4) == 0 ? new string('a', 32) : Line(values.Text()))}"));

    /// <summary>Mostly encoded as a client does, else as it is but for what would end the line.</summary>
    private static string Encoded(string text, HostileValues values) => values.Below(4) == 0 ? Line(text).Replace(" ", "+", StringComparison.Ordinal) : Uri.EscapeDataString(Whole(text));

    private static string Line(string text) => text.Replace("\r", "", StringComparison.Ordinal).Replace("\n", "", StringComparison.Ordinal);

    /// <summary>Half a surrogate is no text that could be encoded.</summary>
    private static string Whole(string text) => Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text));

    private static string Short(string text) => text.Length > 6_000 ? text[..6_000] : text;
}
