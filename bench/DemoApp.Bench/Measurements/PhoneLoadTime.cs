using System.Diagnostics;
using DemoApp.Bench.Proxies;
using DemoApp.Bench.Running;
using Microsoft.Playwright;

namespace DemoApp.Bench.Measurements;

/// <summary>Opens and refreshes the pages in Chromium behind a <see cref="SlowNetwork"/>, over plain HTTP as in a room.</summary>
internal static class PhoneLoadTime
{
    private static readonly int Phones = Runs.Size(5, quick: 1);

    /// <summary>Requests that follow the load event within this time count too, such as the feed's.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(1.5);

    public static async Task<Figure[]> MeasureAsync(CancellationToken ct)
    {
        await using var lab = new Lab { Settings = ["--Stage:Address=http://shop.test/"] };
        await lab.StartAsync(ct);
        using var network = new SlowNetwork(lab.Server.Address.Port);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new()
        {
            ExecutablePath = (await Command.RunAsync(["sh", "-c", "command -v chromium"], ct)).Trim(),
            Args = ["--host-resolver-rules=MAP shop.test 127.0.0.1", "--no-proxy-server"],
        });
        var phones = await Task.WhenAll(Enumerable.Range(0, Phones).Select(_ => browser.NewPageAsync()));

        var (first, refresh) = await VisitAsync("/", statusClass: 2);
        var (firstConsole, consoleRefresh) = await VisitAsync("/admin", statusClass: 2);
        var (firstStage, stageRefresh) = await VisitAsync("/stage", statusClass: 2);
        // A cordoned node gets no new pod, so the fail page stays a 500 and does not turn into a 504.
        await lab.KubectlAsync(0, ["cordon", "--selector=kubernetes.io/hostname"], ct);
        await lab.KillPodsAsync(0, 3, ct);
        using var http = new HttpClient();
        await lab.Server.WaitUntilAsync("the outage", async () => !(await http.GetAsync(lab.Server.Address, ct)).IsSuccessStatusCode, ct);
        var (firstFailure, failureRefresh) = await VisitAsync("/", statusClass: 5);

        return
        [
            Figure.AtMost("requests for a refresh of the shop or the fail page", Math.Max(refresh.Requests, failureRefresh.Requests), 3),
            Figure.AtMost("time until a refresh is complete", Math.Max(refresh.Seconds, failureRefresh.Seconds), 0.6, "s"),
            Figure.AtMost("time until the first visit is complete", first.Seconds, 2, "s", $"{first.Requests} requests"),
            Figure.AtMost("time until the first fail page shows the pods and the cause", firstFailure.Seconds, 0.8, "s"),
            Figure.WithoutLimit("time until a refresh of the console is complete", consoleRefresh.Seconds, "s", Compare(firstConsole)),
            Figure.WithoutLimit("time until a refresh of the stage is complete", stageRefresh.Seconds, "s", Compare(firstStage)),
        ];

        static string Compare(Load first) => $"first visit: {first.Seconds:0.0} s";

        // The phones take turns, because each has the network to itself.
        async Task<(Load First, Load Refresh)> VisitAsync(string path, int statusClass)
        {
            List<Load> firsts = [], refreshes = [];
            foreach (var phone in phones)
            {
                firsts.Add(await LoadAsync(() => phone.GotoAsync($"http://shop.test:{network.Port}{path}"), statusClass));
                refreshes.Add(await LoadAsync(() => phone.ReloadAsync(), statusClass));
                await phone.GotoAsync("about:blank");
            }
            return (Load.Median(firsts), Load.Median(refreshes));
        }

        async Task<Load> LoadAsync(Func<Task<IResponse?>> navigate, int statusClass)
        {
            network.TakeRequests();
            var watch = Stopwatch.StartNew();
            var status = (await navigate())!.Status;
            var seconds = watch.Elapsed.TotalSeconds;
            await Task.Delay(Settling, TimeProvider.System, ct);
            return status / 100 == statusClass
                ? new(network.TakeRequests(), seconds)
                : throw new InvalidOperationException($"The page had status {status}.");
        }
    }

    private sealed record Load(double Requests, double Seconds)
    {
        public static Load Median(List<Load> loads) =>
            new(loads.Select(load => load.Requests).Median(), loads.Select(load => load.Seconds).Median());
    }
}
