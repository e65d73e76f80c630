using System.Globalization;

namespace DemoApp.Features.Applications;

/// <summary>One application's line of <see cref="ApplicationsInfo"/>.</summary>
/// <param name="Name">The client name, or else the library name; empty if the connections set neither.</param>
/// <param name="Address">The client's host.</param>
/// <param name="Unanswered">The number of connections with a request that got no response.</param>
/// <param name="LongestWait">The longest wait on one of those connections; null if the client left them open after its timeout.</param>
/// <param name="Held">Whether that connection was still waiting when the database recovered.</param>
/// <param name="Errors">The number of error replies since the database started.</param>
/// <param name="Back">The time from the database's recovery to its first reply to this client; null if there was none.</param>
internal sealed record ApplicationInfo(
    string Name, string Address, int Unanswered, TimeSpan? LongestWait, bool Held, int Errors, TimeSpan? Back)
{
    public string? Library { get; init; }

    /// <summary>The number of unanswered connections that never gave a name, and may be another application's as well.</summary>
    public int Shared { get; init; }

    /// <summary>The longest wait on one of those connections, or null.</summary>
    public TimeSpan? SharedWait { get; init; }

    /// <summary>The number of its own commands, without handshakes and health checks; null if they are not counted.</summary>
    public long? Commands { get; init; }

    /// <summary>The time since its first command after the last pause or outage; null if it has sent none.</summary>
    public TimeSpan? Active { get; init; }

    /// <summary>The time since its last command; null if it has sent none.</summary>
    public TimeSpan? Idle { get; init; }

    /// <summary>The name comes last, because it may contain commas.</summary>
    public static ApplicationInfo Parse(string line)
    {
        const string last = ",name=";
        var end = line.IndexOf(last, StringComparison.Ordinal) is var at and >= 0 ? at : line.Length;
        var fields = line[..end].Split(',').Select(field => field.Split('=', 2)).Where(field => field.Length == 2)
            .ToLookup(field => field[0], field => field[1]);
        return new(
            line[Math.Min(line.Length, end + last.Length)..], fields["address"].FirstOrDefault() ?? "", Count("unanswered"),
            Duration("longest_wait_ms"), Count("held") == 1, Count("errors"), Duration("back_ms"))
        {
            Library = fields["library"].FirstOrDefault() is { Length: > 0 } library ? Uri.UnescapeDataString(library) : null,
            Shared = Count("shared"),
            SharedWait = Duration("shared_wait_ms"),
            Commands = Number("commands"),
            Active = Duration("active_ms"),
            Idle = Duration("idle_ms"),
        };

        // The value -1 stands for "none", and does not parse.
        long? Number(string name) =>
            long.TryParse(fields[name].FirstOrDefault(), NumberStyles.None, CultureInfo.InvariantCulture, out var value) ? value : null;

        int Count(string name) => int.CreateSaturating(Number(name) ?? 0);

        TimeSpan? Duration(string name) => Number(name) is { } milliseconds ? TimeSpan.FromMilliseconds(milliseconds) : null;
    }

    /// <summary>Combines the statistics of one application's hosts.</summary>
    public static ApplicationInfo? Sum(IReadOnlyCollection<ApplicationInfo> all) => all.Count < 2 ? all.FirstOrDefault()
        : all.MaxBy(one => one.LongestWait ?? TimeSpan.MaxValue)! with
        {
            Unanswered = all.Sum(one => one.Unanswered),
            Errors = all.Sum(one => one.Errors),
            Back = all.Min(one => one.Back),
            Shared = all.Sum(one => one.Shared),
            SharedWait = all.Max(one => one.SharedWait),
            Commands = all.Sum(one => one.Commands),
            Active = all.Max(one => one.Active),
            Idle = all.Min(one => one.Idle),
        };
}
