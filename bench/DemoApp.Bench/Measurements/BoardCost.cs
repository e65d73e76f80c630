using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>
/// Runs a board of 30 teams. Thirty labs do not fit one machine, so 29 rows share a lab, on which the changes happen. The last row has a
/// lab of its own, whose CPU time is compared with that of a lab which no board watches.
/// </summary>
internal static class BoardCost
{
    private const int Teams = 30;

    /// <summary>The pause between the page's polls, as in wwwroot/js/board/board.js.</summary>
    private const double PagePollSeconds = 0.3;

    private static readonly int Changes = Runs.Size(20, quick: 3);
    private static readonly int WarmUpSeconds = Runs.Size(120, quick: 1), CpuSeconds = Runs.Size(180, quick: 5);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var labs = new Disposables<Lab>(Enumerable.Range(1, 3).Select(n => new Lab { Settings = [$"--team=team-{n}"] }));
        foreach (var lab in labs.All)
        {
            await lab.StartAsync(ct);
        }
        var (shared, watched, unwatched) = (labs.All[0], labs.All[1], labs.All[2]);
        await using var board = new ServerProcess("board");
        var teams = Enumerable.Repeat(shared, Teams - 1).Append(watched)
            .Select((lab, index) => new { name = $"team-{index + 1}", address = lab.Server.Address, passcode = Lab.Passcode });
        await File.WriteAllTextAsync(Path.Combine(board.Folder, "teams.json"), JsonSerializer.Serialize(teams), ct);
        board.Start([Repository.DemoApp, "board", board.Folder, $"--port={board.Port}"]);
        await board.WaitForPageAsync("/api/v1/board", ct);

        var seconds = await TimeChangesAsync(shared, board, ct);
        await Runs.WaitAsync(WarmUpSeconds, ct);
        var before = (Watched: watched.Server.ProcessorTime, Unwatched: unwatched.Server.ProcessorTime);
        await Runs.WaitAsync(CpuSeconds, ct);
        var withBoard = 100 * (watched.Server.ProcessorTime - before.Watched).TotalSeconds / CpuSeconds;
        var without = 100 * (unwatched.Server.ProcessorTime - before.Unwatched).TotalSeconds / CpuSeconds;
        var added = Math.Max(0, withBoard - without);
        return
        [
            Figure.AtMost($"time until a change is on a board of {Teams} teams, slowest", seconds.Max(), 2, "s"),
            Figure.AtMost("CPU that the board adds to a lab", added, 0.5, "% of a core", $"without it: {without:0.##} %"),
        ];
    }

    /// <summary>The change is a team's first call of kubectl, which ends the step Connect. Its time includes kubectl's own.</summary>
    private static async Task<List<double>> TimeChangesAsync(Lab lab, ServerProcess board, CancellationToken ct)
    {
        using var presenter = lab.CreatePresenter();
        using var page = new HttpClient { BaseAddress = board.Address };
        List<double> seconds = [];
        while (seconds.Count < Changes)
        {
            (await presenter.DeleteAsync("/api/v1/lab", ct)).EnsureSuccessStatusCode();
            await lab.Server.WaitForPageAsync("/readyz", ct);
            await WaitForStepAsync("connect");
            // The pause grows, so that the changes fall on all phases of the polls.
            await Runs.WaitAsync((double)seconds.Count / Changes, ct);
            var watch = Stopwatch.StartNew();
            await lab.KubectlAsync(0, ["get", "rec"], ct);
            await WaitForStepAsync("stake");
            seconds.Add(watch.Elapsed.TotalSeconds);
        }
        return seconds;

        Task WaitForStepAsync(string step) => board.WaitUntilAsync($"the step {step}", async () =>
        {
            await Runs.WaitAsync(PagePollSeconds, ct);
            var rows = (await page.GetFromJsonAsync<JsonNode>("/api/v1/board", ct))!["teams"]!.AsArray();
            return rows.SkipLast(1).All(row => $"{row!["progress"]?["step"]}" == step);
        }, ct);
    }
}
