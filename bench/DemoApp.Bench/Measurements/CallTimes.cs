using System.Diagnostics;
using DemoApp.Bench.Load;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>Times each page, reading API call and reading MCP tool, in a usual lab and in one with ten times the data.</summary>
internal static class CallTimes
{
    private const int Scale = 10;

    /// <summary>Two labs with the same data differ by up to this factor and this many milliseconds.</summary>
    private const double NoiseFactor = 1.5, NoiseMs = 0.5;

    private static readonly int Rounds = Runs.Size(60, quick: 6);
    private static readonly string[] Ranks = ["slowest", "second slowest", "third slowest", "fourth slowest", "fifth slowest"];

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using Lab usualLab = UsedLab.Create(), largeLab = UsedLab.Create();
        await Task.WhenAll(UsedLab.FillAsync(usualLab, scale: 1, ct), UsedLab.FillAsync(largeLab, Scale, ct));
        using HttpClient usual = usualLab.CreatePresenter(), large = largeLab.CreatePresenter();
        await Task.WhenAll(UsedLab.OrderAsync(usual, ct), UsedLab.OrderAsync(large, ct));
        var calls = (await ReadingCalls.ListAsync(usual, ct)).Zip(await ReadingCalls.ListAsync(large, ct)).ToArray();

        // The labs take turns, so that a change of the machine's speed affects both.
        List<(string Name, Answer Usual, Answer Large)> samples = [];
        for (var round = 0; round < Rounds; round++)
        {
            foreach (var (usualCall, largeCall) in calls)
            {
                samples.Add((usualCall.Name, await SendAsync(usual, usualCall, ct), await SendAsync(large, largeCall, ct)));
            }
        }

        // The first half of the rounds is warm-up.
        var results = samples.Skip(samples.Count / 2).GroupBy(sample => sample.Name)
            .Select(call => new Result(call.Key, Median(call.Select(sample => sample.Usual)), Median(call.Select(sample => sample.Large))))
            .OrderByDescending(result => result.Large.Ms).ToArray();
        foreach (var result in results)
        {
            Console.WriteLine($"  {(result.OutgrowsItsAnswer ? "GROWS" : ""),-6}{result.Large.Ms,8:0.0} ms  {result}");
        }

        return [.. Ranks.Zip(results, ToFigure)];

        static Figure ToFigure(string rank, Result result) =>
            Figure.WithoutLimit($"{rank} call at ten times the size", result.Large.Ms, "ms", $"{result}");
    }

    private static async Task<Answer> SendAsync(HttpClient http, Call call, CancellationToken ct)
    {
        using var request = call.CreateRequest();
        var started = Stopwatch.GetTimestamp();
        using var response = await http.SendAsync(request, ct);
        var elapsed = Stopwatch.GetElapsedTime(started);
        var body = await response.Content.ReadAsStringAsync(ct);
        if (!response.IsSuccessStatusCode || body.Contains("\"isError\":true", StringComparison.Ordinal))
        {
            throw new InvalidOperationException($"{call.Name} got {(int)response.StatusCode}: {body}");
        }

        return new(elapsed.TotalMilliseconds, body.Length);
    }

    private static Answer Median(IEnumerable<Answer> answers) =>
        new(answers.Select(answer => answer.Ms).Median(), answers.Select(answer => answer.Length).Median());

    private sealed record Answer(double Ms, double Length);

    private sealed record Result(string Name, Answer Usual, Answer Large)
    {
        public bool OutgrowsItsAnswer => Large.Ms > (Usual.Ms * Math.Max(1, AnswerGrowth) * NoiseFactor) + NoiseMs;

        private double AnswerGrowth => Large.Length / Usual.Length;

        public override string ToString() => $"`{Name}`: {Large.Ms / Usual.Ms:0.0} × the usual time, for {AnswerGrowth:0.0} × the answer";
    }
}
