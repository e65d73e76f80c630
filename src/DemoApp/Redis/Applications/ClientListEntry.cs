using System.Collections.Immutable;
using System.Globalization;

namespace DemoApp.Redis.Applications;

/// <summary>A connection, as a line of CLIENT LIST tells of it.</summary>
/// <param name="Application">How it names itself, by CLIENT SETNAME or else by its library, else where it comes from; empty for a passing one.</param>
/// <param name="Host">Where it comes from.</param>
/// <param name="Library">Its client library with the version, by CLIENT SETINFO; null: it does not say.</param>
/// <param name="Age">Since it connected.</param>
/// <param name="Commands">How many it has sent; null: a database before Redis 8 does not say.</param>
internal sealed record ClientListEntry(string Application, string Host, string? Library, TimeSpan Age, long? Commands)
{
    private const int Longest = 80;

    /// <summary>Health checks, ours among them, connect for a moment and give no name.</summary>
    private static readonly TimeSpan Passing = TimeSpan.FromSeconds(2);

    public static ImmutableArray<ClientListEntry> ReadAll(string list) =>
        [.. list.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).Select(Read)];

    private static ClientListEntry Read(string line)
    {
        var fields = line.Split(' ').Select(field => field.Split('=', 2)).Where(field => field.Length == 2).ToLookup(field => field[0], field => field[1]);
        var (library, version) = (Text("lib-name"), Text("lib-ver"));
        var (host, age) = (HostOf(Text("addr") ?? ""), TimeSpan.FromSeconds(Number("age") ?? 0));
        return new(
            Text("name") ?? library ?? (age >= Passing ? host : ""), host, library is null ? null : $"{library} {version}".TrimEnd(), age,
            Number("tot-cmds"));

        string? Text(string name) => fields[name].FirstOrDefault() is { Length: > 0 } text ? text[..Math.Min(Longest, text.Length)] : null;

        long? Number(string name) =>
            long.TryParse(fields[name].FirstOrDefault(), NumberStyles.None, CultureInfo.InvariantCulture, out var value) ? value : null;
    }

    /// <summary>Of "10.0.0.1:5" and "[::1]:5".</summary>
    private static string HostOf(string address) => address.LastIndexOf(':') is var at and > 0 ? address[..at].Trim('[', ']') : address;
}
