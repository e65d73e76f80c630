using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>The waits of DemoApp's own Redis clients never count as those of a user's application.</summary>
public sealed class OwnClientsTests
{
    [Theory]
    [InlineData("")]
    [InlineData("secret-of-testdb")]
    public async Task Application_ThatIsIdleInTheOutage_HasNoUnansweredConnection(string password)
    {
        await using var program = await DemoProgram.StartAsync("0.05", $"--Lab:TestdbPassword={password}");
        string[] cli = password == "" ? ["-3"] : ["--no-auth-warning", "-a", password];
        cli = [.. cli, "-p", $"{program.TestdbPorts[0]}"];
        (await Tool.RunAsync("bash", ["-c", "printf 'CLIENT SETNAME idle\\nGET a\\n' | redis-cli \"$@\"", "bash", .. cli])).Succeeded();

        await program.DoAsync(Requests.Break);
        await Until.SeenAsync("a silent testdb", program.ClusterAsync, cluster => $"{cluster["database"]!["status"]}" == "Silent");
        // The experiment's federated connections open after the failover, and half of them meet the silent database.
        await DeskTests.StopsAtAsync(program, "defaults");
        await program.DoAsync("""{"kind":"federate","cluster":"demo-clustera"}""");
        await DeskTests.SendUntilAsync(program, "one-connection", replied => replied is > 0 and < 10);
        await program.DoAsync(Requests.Repair);

        var info = await Until.SeenAsync(
            "the counted waits", async () => (await Tool.RunAsync("redis-cli", [.. cli, "INFO", "applications"])).Output,
            text => text.Contains("pending:0", StringComparison.Ordinal));
        var idle = info.Split("\r\n").Single(line => line.EndsWith("name=idle", StringComparison.Ordinal));
        Assert.StartsWith("application:unanswered=0,", idle, StringComparison.Ordinal);
    }
}
