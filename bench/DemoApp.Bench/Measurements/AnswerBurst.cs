using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using DemoApp.Bench.Load;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>A room behind one address answers a talk's first question, with the default limits. A refused feed fails it.</summary>
internal static class AnswerBurst
{
    private const string Question = "pods";

    private static readonly int Phones = Runs.Size(3000, quick: 100), Seconds = Runs.Size(5, quick: 1);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var lab = new Lab { Settings = [Room.TrustsProxy] };
        await lab.StartAsync(ct);
        using var stage = lab.CreatePresenter();
        await Room.ShowSlideAsync(lab, stage, await Room.StartTalkAsync(lab, stage, ct), $"ask-{Question}", ct);

        var news = new NewsCounter();
        await using var room = new Room(Phones, lab.Server.Address, news.Receive);
        await room.ArriveAsync(ct);
        await lab.Server.WaitUntilAsync("the question in a heartbeat", () => Task.FromResult(news.HasVersion), ct);
        await Runs.WaitAsync(2, ct);
        return await AnswerAsync(room.Phones, stage, news, ct);
    }

    private static async Task<Figure[]> AnswerAsync(Phone[] phones, HttpClient stage, NewsCounter news, CancellationToken ct)
    {
        var (newsBefore, clock) = (news.Count, Stopwatch.StartNew());
        var counting = WaitForCountAsync(stage, clock, ct);
        var answers = await Task.WhenAll(phones.Select(async (phone, n) =>
        {
            var due = (double)n * Seconds / Phones;
            await Runs.WaitAsync(Math.Max(0, due - clock.Elapsed.TotalSeconds), ct);
            var status = await phone.AnswerAsync(Question, "works", ct);
            return (IsTaken: status == HttpStatusCode.NoContent, Ms: 1000 * (clock.Elapsed.TotalSeconds - due));
        }));
        var delay = await counting - Seconds;
        // A new version of the question would come with the next heartbeat.
        await Runs.WaitAsync(2, ct);

        var (refused, slowest) = (answers.Count(answer => !answer.IsTaken), answers.Max(answer => answer.Ms));
        return
        [
            Figure.AtMost($"refused answers of {Phones:N0} phones behind one address", refused, 0, note: $"slowest: {slowest:N0} ms"),
            Figure.AtMost("time from the last answer until the stage has the count", delay, 2, "s"),
            Figure.AtMost("messages that the answers send to phones", news.Count - newsBefore, 0),
        ];
    }

    /// <summary>A poll starts just before the last answer is due, which is the worst case.</summary>
    /// <returns>The clock's seconds when the stage had all answers, or infinity.</returns>
    private static async Task<double> WaitForCountAsync(HttpClient stage, Stopwatch clock, CancellationToken ct)
    {
        for (var due = 0.95; due < Seconds + SteadyLoad.TimeoutSeconds; due++)
        {
            await Runs.WaitAsync(Math.Max(0, due - clock.Elapsed.TotalSeconds), ct);
            if (await ReadAnsweredAsync(stage, ct) == Phones)
            {
                return clock.Elapsed.TotalSeconds;
            }
        }
        return double.PositiveInfinity;
    }

    /// <returns>Null until the question is asked.</returns>
    private static async Task<int?> ReadAnsweredAsync(HttpClient stage, CancellationToken ct)
    {
        var predictions = (await stage.GetFromJsonAsync<JsonNode>(Room.StagePoll, ct))!["predictions"]!.AsArray();
        return (int?)predictions.FirstOrDefault(prediction => $"{prediction!["id"]}" == Question)?["answered"];
    }

    /// <summary>Counts every message but the heartbeats with the question's first version. Another version makes a page fetch it.</summary>
    private sealed class NewsCounter
    {
        private volatile byte[]? version;
        private int count;

        public bool HasVersion => version is not null;

        public int Count => Volatile.Read(ref count);

        public void Receive(long time, ReadOnlyMemory<byte> message)
        {
            var isHeartbeat = message.Span.IndexOf("\"kind\":\"heartbeat\""u8) >= 0;
            if (isHeartbeat && version is null && JsonNode.Parse(message.Span)!["item"]!["prediction"] is { } first)
            {
                version = Encoding.UTF8.GetBytes($"\"prediction\":\"{first}\"");
            }
            if (!isHeartbeat || message.Span.IndexOf(version) < 0)
            {
                Interlocked.Increment(ref count);
            }
        }
    }
}
