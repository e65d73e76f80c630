using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Runs DemoApp's own shop through <c>demoapp test</c>, on redis-server and at the default limits.</summary>
[Collection(typeof(DefaultLimits))]
[FullTier("It runs the shop through faults in real time, at the default limits.")]
public sealed class ShopUnderTestTests(SideBySide runs)
{
    private const string Row = "shop";

    private static readonly string[] Scenarios =
    [
        "outage", "node-failure", "dead-connections", "slow", "readonly", "restart", "failover", "cold-start", "data-loss", "out-of-memory",
        "demotion",
    ];

    [Fact]
    [NeedsRun(Row)]
    public async Task Shop_WithBothAddresses_PassesEveryScenario()
    {
        var run = await runs[Row];

        Assert.True(run.Answer.ExitCode == 0, run.Text);
        Assert.Equal(Scenarios, run.Passed);
    }

    /// <summary>No API server listens, so the shop takes its fallback route.</summary>
    internal static string[] GetArguments(string row, AppTestCommand test, string folder)
    {
        var kubeconfig = Path.Combine(folder, "kubeconfig");
        File.WriteAllText(kubeconfig, $$$"""
            contexts: [{name: a, context: {cluster: a, user: a}}, {name: b, context: {cluster: a, user: a}}]
            clusters: [{name: a, cluster: {server: "http://127.0.0.1:{{{FreePort.Next()}}}"}}]
            users: [{name: a, user: {token: none}}]
            """);
        var shop = new Uri(new Uri(test.Url), "/");
        var start = $$$"""
            cd '{{{folder}}}' && exec "$@" --Urls={{{shop}}} --Report:Keep=none --Testdb:FallbackRoute=group \
              --Clusters:0:Name=a --Clusters:0:Context=a --Clusters:0:Kubeconfig='{{{kubeconfig}}}' --Clusters:0:Testdb=${REDIS_URLS%,*} \
              --Clusters:1:Name=b --Clusters:1:Context=b --Clusters:1:Kubeconfig='{{{kubeconfig}}}' --Clusters:1:Testdb=${REDIS_URLS#*,}
            """;
        return
        [
            "--server", CondaTools.Find("redis-server"), "--scenario", string.Join(',', Scenarios),
            "--url", $"{shop}", "-H", $"Cookie: cart={new string('a', 32)}", "--", "sh", "-c", start, row, .. AppTestCommand.Program,
        ];
    }
}
