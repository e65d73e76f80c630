using System.Globalization;
using System.Text;
using System.Text.Json;

namespace DemoApp.Tests.Platform.Fuzzing;

/// <summary>What no honest caller sends. The same seed, the same values.</summary>
internal sealed class HostileValues(int seed)
{
    private static readonly string[] Texts =
    [
        "", " ", "\0", "a\0b", "\r\nX-Injected: 1", "\t\u000b\u001b[31m", "<script>alert(1)</script>", "\"><img src=x onerror=alert(1)>", "'; DROP TABLE", "${jndi:ldap://x}",
        "{{7*7}}", "../../../../etc/passwd", "..%2f..%2fetc%2fpasswd", "%00", "%ff%fe", "%", "%zz", "~", ".", "..", "*", "null", "undefined", "NaN", "true", "[]", "{}",
        "\u202etxt.exe", "\u200b\u200d\ufeff", "e\u0301\u0301\u0301\u0301", "ﷺﷺﷺ", "İıſK", "\ud83d\ude00", "\ufffd\uffff", "demo-clustera", "DEMO-CLUSTERA", "demo-clustera ", "demo-clusterа",
        "break", "repair", "testdb", "group", "espresso", "-1", "0", "1e999", "9223372036854775807", "9223372036854775808", "-9223372036854775809", "0x10", "１２", "2147483648", "1.5", "PT1S", "P9999Y",
        "application/json", "2026-11-25T00:00:00Z", "*/*;q=9", ";;;,,,", "W/\"\"", "bytes=0-,-1",
    ];

    /// <summary>What an honest caller might send: wrong in one field only, a request comes further.</summary>
    private static readonly Dictionary<string, string[]> Plausible = new(StringComparer.Ordinal)
    {
        ["kind"] = ["\"break\"", "\"repair\"", "\"route\"", "\"federate\"", "\"unfederate\"", "\"killPods\"", "\"scale\"", "\"reset\""],
        ["clusters"] = ["[\"demo-clustera\"]", "[\"demo-clusterb\",\"demo-clustera\"]", "[\"demo-clustera\",\"demo-clustera\"]", "[]", "[null]"],
        ["cluster"] = ["\"demo-clustera\"", "\"demo-clusterb\""],
        ["service"] = ["\"testdb\"", "\"testdb-federated\"", "\"group\""],
        ["pods"] = ["1", "2", "3"],
        ["confirm"] = ["\"demo-clustera\"", "\"demo-clusterb\""],
        ["timeLimit"] = ["\"PT2S\"", "1", "3600", "\"P1D\""],
        ["then"] = ["\"repair\"", "\"federate\""],
        ["product"] = ["\"mug\""],
        ["quantity"] = ["1", "99", "100"],
    };

    private readonly Random random = new(seed);

    public int Below(int bound) => random.Next(bound);

    public T One<T>(IReadOnlyList<T> of) => of[random.Next(of.Count)];

    public string Text() => random.Next(8) switch
    {
        0 => new string((char)random.Next(0x20, 0xD7FF), random.Next(1, 3_000)),
        1 => string.Concat(Enumerable.Range(0, random.Next(1, 40)).Select(_ => One(Texts))),
        2 => new string('A', random.Next(1, 20_000)),
        _ => One(Texts),
    };

    /// <summary>JSON of some kind, right as often as wrong; deep at times.</summary>
    public string Json(int depth = 0) => random.Next(depth > 4 ? 5 : 9) switch
    {
        0 => "null",
        1 => random.Next(2) == 0 ? "true" : "false",
        2 => One((string[])["0", "-1", "1e400", "99999999999999999999999", "1.5", "-0", "00", "NaN", "2147483648"]),
        3 => Quoted(Text()),
        4 => One((string[])["\"\\ud800\"", "\"\\u0000\"", "\"unclosed", "{", "[", "]", "", "'single'", "/*c*/1", "\ufeff{}", "tru"]),
        5 => $"[{string.Join(',', Enumerable.Range(0, random.Next(4)).Select(_ => Json(depth + 1)))}]",
        6 => $"{{{string.Join(',', Enumerable.Range(0, random.Next(4)).Select(_ => $"{Quoted(Text())}:{Json(depth + 1)}"))}}}",
        7 => new string('[', random.Next(1, 5_000)) + new string(']', random.Next(1, 5_000)),
        _ => string.Concat(Enumerable.Repeat("{\"a\":", random.Next(1, 3_000))) + "1" + new string('}', random.Next(1, 3_000)),
    };

    /// <summary>An object with the fields the operation knows, each right or not, some of them twice.</summary>
    public string Object(IReadOnlyList<string> fields)
    {
        var (body, few) = (new StringBuilder("{"), random.Next(2) == 0);
        foreach (var field in fields.Where(field => few ? field is "kind" or "product" || random.Next(5) == 0 : random.Next(3) > 0))
        {
            var times = random.Next(12) == 0 ? 2 : 1;
            for (var n = 0; n < times; n++)
            {
                body.Append(CultureInfo.InvariantCulture, $"{(body.Length > 1 ? "," : "")}\"{field}\":{Of(field)}");
            }
        }
        return body.Append('}').ToString();
    }

    private string Of(string field) => random.Next(3) > 0 && Plausible.TryGetValue(field, out var plausible) ? One(plausible) : Json(2);

    public byte[] Bytes()
    {
        var bytes = new byte[random.Next(0, 4_000)];
        random.NextBytes(bytes);
        return bytes;
    }

    private static string Quoted(string text) => JsonSerializer.Serialize(text);
}
