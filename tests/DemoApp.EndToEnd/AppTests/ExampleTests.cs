using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Runs the services of <c>examples/</c> through <c>demoapp test</c>, on testdb and at the default limits.</summary>
[Collection(typeof(DefaultLimits))]
public sealed class ExampleTests(SideBySide runs)
{
    internal static IEnumerable<string> Rows => ["csharp-resilient", "node-resilient", "python-resilient", "csharp", "node", "python"];

    [Theory]
    [InlineData("csharp")]
    [InlineData("node")]
    [InlineData("python")]
    public async Task Resilient_PassesEveryScenario(string language)
    {
        var run = await runs[$"{language}-resilient"];

        Assert.True(run.Answer.ExitCode == 0, run.Text);
        Assert.Equal(["outage", "node-failure", "dead-connections", "slow", "readonly", "restart", "failover", "cold-start"], run.Passed);
    }

    [Fact]
    public async Task Hedging_OverTwoAddresses_FailsNoRequest()
    {
        var run = await runs["csharp-resilient"];

        Assert.DoesNotMatch(@"× (429|5\d\d)", run.Text);
        Assert.Matches(@"× 200", run.Text);
    }

    [Theory]
    [InlineData("csharp", "syncTimeout", @"FAIL  cold-start .*\n +The application exited with code \d+\. .*abortConnect=false")]
    [InlineData("node", "commandTimeout",
        @"FAIL  readonly .*\n.*HINCRBY cart before the fault, and now gets READONLY\. .*reconnectOnError")]
    [InlineData("python", "socket_timeout", @"FAIL  dead-connections .*\n +A request took longer than 2\.0 s\.")]
    public async Task Fragile_Fails_AndIsToldTheSetting(string language, string setting, string secondFailure)
    {
        var run = await runs[language];

        Assert.True(run.Answer.ExitCode == 1, run.Text);
        Assert.Empty(run.Passed);
        Assert.Matches($@"FAIL  outage +longest wait .*\n +A request took longer than 2\.0 s\. .*{setting}", run.Text);
        Assert.Matches(secondFailure, run.Text);
        var report = await File.ReadAllTextAsync(Path.Combine(run.Folder, "report.html"), TestContext.Current.CancellationToken);
        Assert.Matches($"(?s)/cart.*{setting}.*HINCRBY cart", report);
        Assert.DoesNotMatch("<link|<script|attendee", report);
    }

    internal static string[] GetArguments(string row, AppTestCommand test, string folder)
    {
        if (row.Split('-') is [var language, "resilient"])
        {
            return ["--url", test.Url, "--scenario", "all", "--", .. GetCommand(language), "--resilient"];
        }
        // redis-py gets past readonly by chance, when two requests overlap and its pool opens a new connection.
        var second = row switch
        {
            "csharp" => "cold-start",
            "node" => "readonly",
            _ => "dead-connections",
        };
        return ["--url", test.Url, "--scenario", $"outage,{second}", "--", .. GetCommand(row)];
    }

    private static string[] GetCommand(string language) => language switch
    {
        "csharp" => ["dotnet", Example("csharp", "bin", Repository.Configuration, "net10.0", "Cart.dll")],
        "node" => ["node", Example("node", "server.mjs")],
        _ => [CondaTools.Find("python3"), Example("python", "server.py")],
    };

    private static string Example(params string[] path) => Path.Combine([Repository.Root, "examples", .. path]);
}
