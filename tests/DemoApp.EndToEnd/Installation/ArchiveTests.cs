using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.EndToEnd.Installation;

/// <summary>The release archive on a machine without <c>dotnet</c> on the PATH.</summary>
[StartsEarly]
[FullTier("It needs the archive, whose build takes minutes.")]
public sealed partial class ArchiveTests(UnpackedArchive archive) : IClassFixture<UnpackedArchive>
{
    private const string Passcode = "unpacked-archive-42";

    private static readonly string[] Settings =
        ["--Urls=http://127.0.0.1:0", "--Lab:KubernetesPort=0", "--Lab:TestdbPort=0", "--Lab:Pace=0.05", $"--Presenter:Passcode={Passcode}"];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Archive_Built_HasItsChecksumVersionAndLicences_AndChangedNoLockFile()
    {
        await using var content = File.OpenRead(archive.File);
        var hash = Convert.ToHexStringLower(await SHA256.HashDataAsync(content, Cancellation));
        Assert.Equal($"{hash}  {Path.GetFileName(archive.File)}\n", await File.ReadAllTextAsync($"{archive.File}.sha256", Cancellation));

        var version = Path.GetFileName(archive.File).Split('-')[1];
        Assert.Matches($@"^DemoApp {version} \(commit [0-9a-f]{{8}}\)", (await archive.RunAsync(["--version"])).Succeeded().Output);

        foreach (var part in new[] { "Microsoft.NETCore.App.Runtime.*", "Microsoft.AspNetCore.App.Runtime.*", "KeraLua", "uplot" })
        {
            var folder = Assert.Single(Directory.GetDirectories(Path.Combine(archive.Folder, "licences"), part));
            var licence = await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(folder, "LICENSE*")), Cancellation);
            Assert.Contains("Permission is hereby granted", licence, StringComparison.Ordinal);
        }

        var lockFile = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "src", "DemoApp", "packages.lock.json"), Cancellation);
        Assert.DoesNotContain("/linux-", lockFile, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Demo_OnItsOwnRuntime_PlaysTheStory()
    {
        using var process = archive.Start(Settings);
        using var lines = new Lines(process);
        await Until.TrueAsync("the banner", () => process.HasExited || lines.Text.Contains("Ctrl-C", StringComparison.Ordinal), () => lines.Text);
        Assert.False(process.HasExited, lines.Text);
        var runtime = Assert.Single(process.Modules.Cast<ProcessModule>(), module => module.ModuleName == "libcoreclr.so");
        Assert.Equal(archive.Folder, Path.GetDirectoryName(runtime.FileName));

        using var http = new HttpClient { BaseAddress = new Uri(Address().Match(lines.Text).Value) };
        http.DefaultRequestHeaders.Authorization = new("Bearer", Passcode);
        await PlayStoryAsync(http);

        // The chart library comes from npm, and Lua is a native library for this system.
        Assert.NotEmpty(await http.GetStringAsync("/lib/uPlot.esm.js", Cancellation));
        Assert.NotEmpty(await http.GetStringAsync("/lib/inter-licence.txt", Cancellation));
        await using (var redis = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{TestdbPort().Match(lines.Text).Groups[1].Value}"))
        {
            Assert.Equal(42, (int)await redis.GetDatabase().ScriptEvaluateAsync("return 6 * 7"));
        }

        process.Signal(PosixSignal.SIGINT);
        await process.WaitForExitAsync(Cancellation);
        Assert.True(process.ExitCode == 0, lines.Text);
        Assert.True(File.Exists(Path.Combine(archive.Home, ".local", "share", "DemoApp", "kubeconfig")));
    }

    [Fact]
    public async Task Test_OfTheNodeExample_PassesAndWritesItsReport()
    {
        var node = (await Tool.RunAsync("node", ["--print", "process.execPath"])).Succeeded().Output.Trim();
        var server = Path.Combine(Repository.Root, "examples", "node", "server.mjs");
        var port = FreePort.Next();

        // The limits are wide because other labs run beside this test. ExampleTests checks the default limits.
        var answer = await archive.RunAsync(
            [
                "test", "-X", "POST", "--url", $"http://127.0.0.1:{port}/cart", "--scenario", "node-failure", "--max-wait", "10s",
                "--back-within", "30s", "--report", "report.html", "--", node, server, "--resilient",
            ],
            $"PORT={port}");

        Assert.Matches("PASS +node-failure", answer.Succeeded().Output);
        var report = await File.ReadAllTextAsync(Path.Combine(archive.Home, "report.html"), Cancellation);
        Assert.Contains("node-failure", report, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_WithoutCryptography_SaysSoWithoutAStackTrace()
    {
        // OpenSSL's base provider has no algorithms.
        var config = Path.Combine(archive.Home, "openssl.cnf");
        await File.WriteAllTextAsync(
            config, "openssl_conf = init\n[init]\nproviders = providers\n[providers]\nbase = base\n[base]\nactivate = 1\n", Cancellation);

        var demo = await archive.RunAsync(Settings, $"OPENSSL_CONF={config}");
        var test = await archive.RunAsync(["test", "--", "/bin/true"], $"OPENSSL_CONF={config}");

        Assert.Matches(@"^DemoApp cannot use this system's cryptography: .*\n$", demo.Error);
        Assert.Matches(@"^.*The lab needs ECDSA P-256 keys .*\n$", test.Error);
        Assert.Equal((1, 2), (demo.ExitCode, test.ExitCode));
    }

    /// <summary>Presses Next before each act, so that the shop stays in each state until the test has seen it.</summary>
    private static async Task PlayStoryAsync(HttpClient http)
    {
        // The story is refused until the clusters are healthy.
        using var started = await Until.SeenAsync(
            "the story's start", () => http.PostAsJsonAsync("/api/v1/operations", new { kind = "story", pause = "next" }, Cancellation),
            response => response.StatusCode == HttpStatusCode.Accepted);
        var story = started.Headers.Location;

        foreach (var (act, statusBefore) in new[] { ("break", 200), ("federate", 504), ("repair", 200), ("reset", 200) })
        {
            await Until.SeenAsync($"the pause before {act}", GetStoryAsync, operation => (string?)operation["story"]!["next"] == act);
            await Until.SeenAsync($"the shop before {act}", GetShopStatusAsync, status => status == statusBefore);
            using var next = await http.PostAsJsonAsync($"{story}/next", new { }, Cancellation);
            next.EnsureSuccessStatusCode();
        }
        await Until.SeenAsync("the story's end", GetStoryAsync, operation => (string?)operation["status"] == "succeeded");

        async Task<JsonNode> GetStoryAsync() => (await http.GetFromJsonAsync<JsonNode>(story, Cancellation))!;

        async Task<int> GetShopStatusAsync()
        {
            using var page = await http.GetAsync("/", Cancellation);
            return (int)page.StatusCode;
        }
    }

    [GeneratedRegex(@"http://127\.0\.0\.1:\d+(?=/)")]
    private static partial Regex Address();

    [GeneratedRegex(@"redis-cli -p (\d+)")]
    private static partial Regex TestdbPort();
}
