using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary><c>demoapp test --listen</c> with a password, and the whole text that the command prints.</summary>
public sealed partial class ListenTests
{
    private const string Password = "test-password";

    private const string Worker = "export REDISCLI_AUTH=$REDIS_PASSWORD; while :; do redis-cli -p $REDIS_PORT INCR visits; sleep 0.1; done";
    private const string CheckWithoutPassword = "redis-cli -p $REDIS_PORT PING | grep -q NOAUTH";

    [Theory]
    [InlineData("testdb")]
    [InlineData("redis-server", "--server", "redis-server")]
    public async Task Listen_BeyondLoopback_ServesOnlyClientsWithThePassword(string server, params string[] options)
    {
        PathTools.Require("redis-cli", "redis-server");

        var answer = await new AppTestCommand().RunAsync(
        [
            .. options, "--listen", "0.0.0.0", "--password", Password, "--scenario", "node-failure,restart,data-loss",
            "--back-within", "60s", "--check", CheckWithoutPassword, "--", "sh", "-c", Worker,
        ]);

        Assert.True(answer.ExitCode == 0, answer.Output + answer.Error);
        Approved.Check($"Output/password-{server}.txt", Port().Replace(Seconds().Replace(answer.Output + answer.Error, "N s"), "PORT"));
    }

    [GeneratedRegex(@"\d+\.\d s")]
    private static partial Regex Seconds();

    [GeneratedRegex(@"\b\d{4,5}\b")]
    private static partial Regex Port();
}
