using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Telemetry;

/// <summary>The rules and the metrics, judged by Prometheus itself during a break.</summary>
[Collection(typeof(MostlyWaiting))]
public sealed class PrometheusTests
{
    private const string Site = "demo-clustera";
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    [Fact]
    [FullTier("It waits for an alert of a real Prometheus.")]
    public async Task Alert_OfABrokenDatabase_GoesPending_Fires_AndResolvesWithTheRepair()
    {
        await using var program = await DemoProgram.StartAsync("0.05");
        using var prometheus = await Prometheus.StartAsync(program.Address);
        Assert.Equal("inactive", await prometheus.StateAsync("TestdbDown", Site));

        await program.DoAsync("""{"kind":"break","clusters":["demo-clustera"]}""");
        using var refreshes = new CancellationTokenSource();
        var attendee = RefreshAsync(program, refreshes.Token);
        await BecomesAsync(prometheus, "TestdbDown", "pending", "firing");
        await BecomesAsync(prometheus, "TestdbDown", "firing");
        await BecomesAsync(prometheus, "PagesFail", "firing");
        Assert.Equal("inactive", await prometheus.StateAsync("TestdbDown", "demo-clusterb"));
        // After a scrape that timed out, a series has no value until the next one.
        Assert.Equal(1, await Until.SeenAsync(
            "the counter", () => prometheus.ValueAsync("demoapp_operations_ended_total{kind=\"break\",status=\"succeeded\"}"),
            value => value is not null));

        await program.DoAsync("""{"kind":"repair","cluster":"demo-clustera"}""");
        await BecomesAsync(prometheus, "TestdbDown", "inactive");
        await refreshes.CancelAsync();
        await attendee;
        Assert.Empty(await prometheus.FaultyRulesAsync());
    }

    [Fact]
    public async Task Files_OfPrometheus_PassItsOwnCheck()
    {
        var file = Path.Combine(Repository.Root, "k8s", "telemetry", "prometheus.yaml");
        (await Tool.RunAsync("promtool", ["check", "config", file])).Succeeded();
    }

    private static Task BecomesAsync(Prometheus prometheus, string alert, params string[] states) => Until.SeenAsync(
        $"{alert} {string.Join(" or ", states)}", () => prometheus.StateAsync(alert, Site), states.Contains, Patience);

    private static async Task RefreshAsync(DemoProgram program, CancellationToken until)
    {
        while (!until.IsCancellationRequested)
        {
            await program.StatusAsync("/");
            await Task.Delay(Between, TimeProvider.System, until).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
