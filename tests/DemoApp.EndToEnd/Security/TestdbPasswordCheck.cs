using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Security;

/// <summary>Reaches a testdb that has a password in every way there is. It shares the lab of <see cref="SecretsTests"/>.</summary>
internal static partial class TestdbPasswordCheck
{
    /// <summary>Has the characters that connection strings and URLs treat specially.</summary>
    public const string Password = "t3stdb-s3cret,x=@:/%41 ü";

    private const string NoAuth = "NOAUTH Authentication required.";

    public static string[] Settings => [$"--Lab:TestdbPassword={Password}", "--Lab:TestdbAddress=0.0.0.0"];

    public static async Task RunAsync(DemoProgram program)
    {
        // Linux answers at 127.0.0.2 only for a socket that listens on all addresses.
        var (host, port) = (OperatingSystem.IsLinux() ? "127.0.0.2" : "127.0.0.1", $"{program.TestdbPorts[0]}");
        Assert.Equal(NoAuth, (await Tool.RunAsync("redis-cli", ["-h", host, "-p", port, "PING"])).Output.Trim());
        Assert.Equal("OK", await RedisCliAsync("-h", host, "-p", port, "SET", "guarded", "1"));
        await Until.SeenAsync(
            "the write in B", () => RedisCliAsync("-p", $"{program.TestdbPorts[1]}", "GET", "guarded"), seen => seen == "1");
        await Until.SeenAsync(
            "the list of applications", async () => (await program.PageAsync("/api/v1/applications")).Body,
            body => body.Contains("demoapp-shop", StringComparison.Ordinal));

        await program.DoAsync(Requests.Federate);
        foreach (var route in new[] { "testdb-federated", "group", "testdb" })
        {
            await program.DoAsync($$"""{"kind":"route","cluster":"demo-clustera","service":"{{route}}"}""");
            await program.StatusBecomesAsync("/", 200);
        }

        string[] get = ["-h", "testdb-federated", "-p", "11069", "GET", "guarded"];
        Assert.Equal("1\n", (await ExecAsync(["redis-cli", "-a", Password, .. get])).Output);
        Assert.Equal("1\n", (await ExecAsync(["env", $"REDISCLI_AUTH={Password}", "redis-cli", .. get])).Output);
        var wrong = await ExecAsync("sh", "-c", "REDISCLI_AUTH=wrong redis-cli -h testdb -p 11069 PING");
        Assert.Equal(NoAuth, wrong.Output.Trim());
        Assert.StartsWith("AUTH failed: WRONGPASS", wrong.Error, StringComparison.Ordinal);

        using var forward = new Lines(
            Tool.Start("kubectl", ["-n", "redis", "port-forward", "svc/testdb", ":11069"], LabTools.Environment(program)));
        await Until.TrueAsync("the forwarded port", () => ForwardedPort().IsMatch(forward.Text), () => forward.Text);
        Assert.Equal("1", await RedisCliAsync("-p", ForwardedPort().Match(forward.Text).Groups[1].Value, "GET", "guarded"));

        Task<ToolAnswer> ExecAsync(params string[] command) =>
            program.KubectlAsync(["-n", "redis", "exec", "demo-clustera-0", "-c", "redis-enterprise-node", "--", .. command]);
    }

    private static async Task<string> RedisCliAsync(params string[] arguments) =>
        (await Tool.RunAsync("redis-cli", arguments, environment: new Dictionary<string, string> { ["REDISCLI_AUTH"] = Password }))
            .Output.Trim();

    [GeneratedRegex(@"Forwarding from 127\.0\.0\.1:(\d+)")]
    private static partial Regex ForwardedPort();
}
