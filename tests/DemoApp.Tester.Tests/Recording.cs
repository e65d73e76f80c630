using System.Globalization;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Tests;

/// <summary>The wire log and the requests of one run, from the application's start. Its file has times in milliseconds.</summary>
/// <param name="Modes">The modes from the fault on; empty if the test ended before it.</param>
internal sealed record Recording(
    TimeSpan ReturnedAt, TimeSpan Now, TimeSpan? PausedAt, IReadOnlyList<(TimeSpan At, ProxyMode Mode)> Modes,
    IReadOnlyList<Exchange> Exchanges, IReadOnlyList<RequestSample> Requests)
{
    public static Recording Read(string file, string url)
    {
        var rows = File.ReadLines(file).Select(line => line.Split('\t')).ToLookup(row => row[0], row => row[1..]);
        var end = rows["end"].Single();
        return new(
            Time(end[0])!.Value, Time(end[1])!.Value, Time(end[2]),
            [.. rows["mode"].Select(row => (Time(row[0])!.Value, Enum.Parse<ProxyMode>(row[1])))],
            [.. rows["wire"].Select(ReadExchange)],
            [.. rows["http"].Select(row => new RequestSample(url, Number(row[2])!.Value, Time(row[0])!.Value)
            {
                EndedAt = Time(row[1]),
                Status = Number(row[3]),
            })]);
    }

    public void Write(string file)
    {
        var modes = Modes.Select(step => (step.At, Line: Row("mode", step.At, step.Mode)));
        var requests = Requests.Select(http =>
            (At: http.StartedAt, Line: Row("http", http.StartedAt, http.EndedAt, http.Number, http.Status)));
        var exchanges = Exchanges.Select(wire => (At: wire.SentAt, Line: Row(
            "wire", wire.SentAt, wire.RepliedAt, wire.EndedAt, wire.Connection, wire.Activity.Kind, wire.Activity.Command,
            wire.Activity.Target, wire.Count, wire.BlocksFor, wire.HungUpAt, string.Join(',', wire.Queues), string.Join(',', wire.Tokens),
            $"{(wire.IsWrite ? "w" : "")}{(wire.IsForwarded ? "" : "s")}{(wire.IsEndedByClient ? "c" : "")}{(wire.IsEmpty ? "e" : "")}",
            wire.Error, string.Join(',', wire.Taken))));
        var lines = modes.Concat(requests).Concat(exchanges).OrderBy(row => row.At).Select(row => row.Line);
        File.WriteAllLines(file, [.. lines, Row("end", ReturnedAt, Now, PausedAt)]);
    }

    /// <summary>Returns what had been seen by then.</summary>
    public Recording Until(TimeSpan time) => this with
    {
        Now = time,
        Exchanges =
        [
            .. Exchanges.Where(wire => wire.SentAt <= time)
                .Select(wire => wire.RepliedAt <= time ? wire : wire with { RepliedAt = null, Error = null, IsEmpty = false, Taken = [] })
                .Select(wire => wire.EndedAt <= time ? wire : wire with { EndedAt = null }),
        ],
        Requests =
        [
            .. Requests.Where(http => http.StartedAt <= time)
                .Select(http => http.EndedAt <= time ? http : http with { EndedAt = null, Status = null }),
        ],
    };

    /// <summary>The flags are w for a write, s for a silent proxy, c for a close by the client, and e for an empty reply.</summary>
    private static Exchange ReadExchange(string[] row) =>
        new(new(Enum.Parse<ActivityKind>(row[4]), row[5], row[6].TrimStart('-')), 0, Number(row[3])!.Value, Time(row[0])!.Value)
        {
            RepliedAt = Time(row[1]),
            EndedAt = Time(row[2]),
            Count = Number(row[7])!.Value,
            BlocksFor = Time(row[8]),
            HungUpAt = Time(row[9]),
            Queues = List(row[10]),
            Tokens = [.. List(row[11]).Select(token => (long)Number(token)!.Value)],
            IsWrite = row[12].Contains('w', StringComparison.Ordinal),
            IsForwarded = !row[12].Contains('s', StringComparison.Ordinal),
            IsEndedByClient = row[12].Contains('c', StringComparison.Ordinal),
            IsEmpty = row[12].Contains('e', StringComparison.Ordinal),
            Taken = [.. List(row[14]).Select(token => (long)Number(token)!.Value)],
            Error = row[13] is "-" ? null : row[13],
        };

    private static string Row(params object?[] cells) => string.Join('\t', cells.Select(cell => cell switch
    {
        null or "" => "-",
        TimeSpan time => $"{(int)time.TotalMilliseconds}",
        _ => $"{cell}",
    }));

    private static string[] List(string cell) => cell is "-" ? [] : cell.Split(',');

    private static int? Number(string cell) => cell is "-" ? null : int.Parse(cell, CultureInfo.InvariantCulture);

    private static TimeSpan? Time(string cell) => Number(cell) * TimeSpan.FromMilliseconds(1);
}
