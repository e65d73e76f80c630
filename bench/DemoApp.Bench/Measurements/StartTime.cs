using System.Diagnostics;
using System.Runtime.CompilerServices;
using DemoApp.Bench.Measuring;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Measurements;

/// <summary>
/// How long after the program was asked for kubectl gets its first answer, the command's own time included, and a browser its first page.
/// The processor time the program took until then tells a slow start from a busy machine.
/// </summary>
internal sealed class StartTime : IMeasurement
{
    private static readonly int Times = Runs.Of(5, 2);

    public string Name => "start";

    public string Title => "Startup";

    public string Method =>
        "From starting the program to its first answer, a lab with two clusters included. The first four rows start the built program " +
        "with a new lab and `Lab:Pace=0.1`. The others start it as a user does: with a new lab, and again after it was killed. " +
        "`--no-build` leaves out the check whether the program has to be built. The empty web program shows what that check costs on this " +
        "machine.";

    public async IAsyncEnumerable<Figure> RunAsync([EnumeratorCancellation] CancellationToken ct)
    {
        List<double> kubectlAfter = [], kubectlCpu = [], pageAfter = [], pageCpu = [];
        using var browser = new HttpClient();
        for (var i = 0; i < Times; i++)
        {
            await using var lab = LabProgram.Launch();
            var kubectl = new Kubectl(lab);
            await lab.UntilAsync("kubectl answers", async () => File.Exists(lab.Kubeconfig) && (await kubectl.RunAsync(ct, GetRec)).Exit == 0, ct);
            kubectlAfter.Add(Stopwatch.GetElapsedTime(lab.Started).TotalSeconds);
            kubectlCpu.Add(lab.ProcessorTime.TotalSeconds);
            await lab.UntilAsync("the page is there", () => PageAsync(browser, lab, ct), ct);
            pageAfter.Add(Stopwatch.GetElapsedTime(lab.Started).TotalSeconds);
            pageCpu.Add(lab.ProcessorTime.TotalSeconds);
        }
        var firstAnswer = new Sample(kubectlAfter).Median;
        yield return new($"first answer of kubectl get rec, median of {Times}", firstAnswer, "s", 2);
        yield return new($"CPU time used until then, median of {Times}", new Sample(kubectlCpu).Median, "s", null);
        yield return new(
            $"first page, median of {Times}", new Sample(pageAfter).Median, "s", 3.5);
        yield return new($"CPU time used until then, median of {Times}", new Sample(pageCpu).Median, "s", null);
        await BuildAsync(Source, ct);
        foreach (var figure in await FirstPagesAsync(browser, "dotnet run --no-build", [.. Run, "--no-build", "--"], 3.5, ct))
        {
            yield return figure;
        }
        var run = await FirstPagesAsync(browser, "dotnet run, built before", [.. Run, "--"], 3.5, ct);
        foreach (var figure in run)
        {
            yield return figure;
        }
        var empty = await EmptyAsync(ct);
        yield return new($"dotnet run of an empty web program, built before, until it listens, median of {Times}", empty, "s", null);
        yield return new("dotnet run: the later first page, minus the empty web program", run.Max(one => one.Value) - empty, "s", 0.7);
        using var published = await Published.MakeAsync(ct);
        foreach (var figure in await FirstPagesAsync(browser, "published", [published.Program], 0.8, ct))
        {
            yield return figure;
        }
    }

    private static string[] GetRec => ["--context", LabProgram.FirstCluster, "-n", "redis", "get", "rec", LabProgram.FirstCluster];

    private static string Source => Path.Combine(Repository.Root, "src", "DemoApp");

    private static string[] Run => ["dotnet", .. RunOf(Source)];

    private static string[] RunOf(string source) => ["run", "--project", source];

    private static Task BuildAsync(string source, CancellationToken ct) =>
        Command.OutputAsync("dotnet", ["build", source, "--verbosity", "quiet", "-nodeReuse:false"], ct);

    private static async Task<double> EmptyAsync(CancellationToken ct)
    {
        var source = Path.Combine(Repository.Peers, "EmptyWeb");
        await BuildAsync(source, ct);
        List<double> times = [];
        for (var i = 0; i < Times; i++)
        {
            var started = Stopwatch.GetTimestamp();
            await Command.OutputAsync("dotnet", [.. RunOf(source), "--", "--Urls=http://127.0.0.1:0"], ct);
            times.Add(Stopwatch.GetElapsedTime(started).TotalSeconds);
        }
        return new Sample(times).Median;
    }

    /// <summary>Of a new lab, and of the same started again.</summary>
    private static async Task<Figure[]> FirstPagesAsync(HttpClient browser, string what, string[] command, double limit, CancellationToken ct)
    {
        List<double> anew = [], again = [];
        for (var i = 0; i < Times; i++)
        {
            await using var lab = LabProgram.LaunchBy(command);
            anew.Add(await FirstPageAsync(browser, lab, ct));
            await lab.SettleAsync(ct);
            await lab.KillAndStartAgainAsync(ct);
            again.Add(await FirstPageAsync(browser, lab, ct));
        }
        return
        [
            new($"{what}, started again: first page, median of {Times}", new Sample(again).Median, "s", limit),
            new($"{what}, a new lab: first page, median of {Times}", new Sample(anew).Median, "s", limit),
        ];
    }

    private static async Task<double> FirstPageAsync(HttpClient browser, LabProgram lab, CancellationToken ct)
    {
        await lab.UntilAsync("the page is there", () => PageAsync(browser, lab, ct), ct);
        return Stopwatch.GetElapsedTime(lab.Started).TotalSeconds;
    }

    private static async Task<bool> PageAsync(HttpClient browser, LabProgram lab, CancellationToken ct)
    {
        if (lab.Page is not { } page)
        {
            return false;
        }
        using var answer = await browser.GetAsync(page, ct);
        return answer.IsSuccessStatusCode;
    }
}
