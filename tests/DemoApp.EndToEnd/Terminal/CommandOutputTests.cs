using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Deployment.Own;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Terminal;

/// <summary>Starts the program as a process, and compares what it prints with the texts in the folder Output.</summary>
public sealed partial class CommandOutputTests(SharedLab shared) : IClassFixture<SharedLab>
{
    private DemoProgram Lab => shared.Program;

    [Fact]
    public async Task Banner_OfTheLab() => Approved.Check("Output/banner-lab.txt", await ReadBannerAsync());

    [Fact]
    public async Task Banner_OfARedisThatRefuses() =>
        Approved.Check("Output/banner-redis.txt", await ReadBannerAsync("--redis", $"127.0.0.1:{FreePort.Next()}"));

    [Fact]
    public async Task Banner_OfOwnClusters() =>
        Approved.Check("Output/banner-clusters.txt", await ReadBannerAsync(await UseClustersAsync()));

    [Fact]
    public async Task Check_WithAWarning() => Approved.Check("Output/check-warning.txt", await CheckAsync(await UseClustersAsync()));

    [Fact]
    public async Task Check_OfARedisThatRefuses() =>
        Approved.Check("Output/check-redis.txt", await CheckAsync("--redis", $"127.0.0.1:{FreePort.Next()}"));

    [Fact]
    public async Task Drill_UntilItsChecksBegin()
    {
        PathTools.Require("kubectl");

        var text = await ReadBannerAsync("drill", "6");

        Approved.Check("Output/drill.txt", BrokenCluster().Replace(text, "CLUSTER"));
    }

    /// <summary>The log's lines are left out, because they depend on the machine's speed.</summary>
    private static async Task<string> ReadBannerAsync(params string[] arguments)
    {
        await using var program = DemoProgram.Launch("0.05", [.. arguments, .. GenerousLimits.Arguments]);
        await program.BannerAsync();
        return Mask(UpToCtrlC().Match(LogEntry().Replace(program.Output, "")).Value);
    }

    private static async Task<string> CheckAsync(params string[] arguments)
    {
        await using var program = DemoProgram.Launch("1", ["check", .. arguments, .. GenerousLimits.Arguments]);
        var exitCode = await program.ExitAsync();
        return $"{Mask(program.Output)}\n[exit code {exitCode}]";
    }

    private static string Mask(string text)
    {
        text = OwnSettingsHint().Replace(text, "");
        text = Port().Replace(text, "PORT");
        text = Token().Replace(text, "TOKEN");
        return Folder().Replace(text, "FOLDER");
    }

    /// <summary>Returns the flags for the lab's clusters. The second context has another namespace than the one that DemoApp uses.</summary>
    private async Task<string[]> UseClustersAsync()
    {
        var kubeconfig = Path.Combine(Lab.Folder, "other-namespace");
        File.Copy(Lab.Kubeconfig, kubeconfig, overwrite: true);
        (await Lab.KubectlAsync("--kubeconfig", kubeconfig, "config", "set-context", "demo-clusterb", "--namespace=default")).Succeeded();
        return [.. OwnSetup.Contexts(kubeconfig), "--namespace", "redis"];
    }

    [GeneratedRegex(@"\A.*?Ctrl-C[^\n]*", RegexOptions.Singleline)]
    private static partial Regex UpToCtrlC();

    [GeneratedRegex(@"^\d{4}-\d\d-\d\dT.*\n(      .*\n)*", RegexOptions.Multiline)]
    private static partial Regex LogEntry();

    /// <summary>Only an installed program has this line, and the full tier tests the archive's.</summary>
    [GeneratedRegex(@"^ +put your own in .*\n", RegexOptions.Multiline)]
    private static partial Regex OwnSettingsHint();

    [GeneratedRegex(@"(?<=127\.0\.0\.1:|-p )\d+")]
    private static partial Regex Port();

    [GeneratedRegex(@"(?<=token=)\w+")]
    private static partial Regex Token();

    [GeneratedRegex(@"[^\s=]*demoapp-e2e-\w+|/.*(?=/appsettings\.json|/redis\.sock)")]
    private static partial Regex Folder();

    [GeneratedRegex(@"(?<=The shop in )demo-cluster\w")]
    private static partial Regex BrokenCluster();
}
