using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Kubernetes;
using DemoApp.Platform.Targets;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Pastes the kubectl lines that DemoApp offers into real shells.</summary>
public sealed partial class CopiedLinesTests
{
    /// <summary>In this mode, PowerShell 7 passes arguments as Windows PowerShell 5.1 does.</summary>
    private const string Legacy = "Legacy";

    private static readonly ClusterSnapshot Cluster =
        ClusterSnapshot.Unseen(new("demo-clustera", null, null, "redis", "demo-clustera", "testdb"));

    [Fact]
    public async Task Outage_FromTheLinesInBash_IsPlayedToItsEnd()
    {
        PathTools.Require("kubectl");
        await using var lab = await DemoProgram.StartAsync();
        var line = await LinesAsync(lab, Requests.Break);

        Assert.EndsWith("""--patch '{"spec":{"clusterRecovery":true}}'""", line, StringComparison.Ordinal);
        await PlayAsync(lab, line, lines => Tool.RunAsync("bash", ["-ec", lines], environment: LabTools.Environment(lab)));
    }

    [Theory]
    [InlineData("Standard")]
    [InlineData(Legacy)]
    [FullTier("It plays the outage once more, in PowerShell.")]
    public async Task Outage_FromTheLinesInPowerShell_IsPlayedToItsEnd(string mode)
    {
        PathTools.Require("kubectl", "pwsh");
        await using var lab = await DemoProgram.StartAsync();
        var page = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "docs", "troubleshooting.md"), TestContext.Current.CancellationToken);
        var line = FencedPowerShell().Match(page).Groups[1].Value;

        Assert.Equal(Cluster.RecoveryLine(isWindows: true), line);
        await PlayAsync(lab, line, lines => RunInPowerShellAsync(lab, mode, lines));
    }

    /// <summary>Legacy is the mode that loses characters. The lines that only rare states lead to come from their classes.</summary>
    [Fact]
    [FullTier("It needs PowerShell.")]
    public async Task OtherLines_InWindowsPowerShell_HaveTheirEffect()
    {
        PathTools.Require("kubectl", "pwsh");
        await using var lab = await DemoProgram.StartAsync();
        const string Name = "it's a’s $name";
        (string Line, string Object, string Field, string Value)[] cases =
        [
            (await LinesAsync(lab, """{"kind":"fault","clusters":["demo-clustera"],"fault":"slow"}"""),
                "networkchaos/testdb-slow", ".spec.delay.latency", "100ms"),
            (await LinesAsync(lab, """{"kind":"scale","cluster":"demo-clustera","nodes":5,"confirm":"demo-clustera"}"""),
                "rec/demo-clustera", ".spec.nodes", "5"),
            (new CiliumProvider().Steps(Cluster).First().Command!,
                "svc/testdb-federated", @".metadata.annotations.service\.cilium\.io/global", "true"),
            (new LinkerdProvider().Steps(Cluster).First().Command!,
                "svc/testdb", @".metadata.labels.mirror\.linkerd\.io/federated", "member"),
            (Scene.RaiseMemory(Cluster), "redb/testdb", ".spec.memorySize", "256MB"),
            (Cluster.PatchLine("deploy", "demoapp", Detours.TolerateCordon, type: "json"),
                "deploy/demoapp", ".spec.template.spec.tolerations[-1:].key", "node.kubernetes.io/unschedulable"),
            ($"kubectl annotate rec demo-clustera {ShellCommand.Quote($"note={Name}", isWindows: true)}",
                "rec/demo-clustera", ".metadata.annotations.note", Name),
        ];
        string[] withoutAField =
        [
            Cluster.Line("get", "rec,redb"),
            $"{Cluster.Line("get", "configmap/demoapp-route", "-o", "yaml")} | {Cluster.Line("replace", "-f", "-")}",
        ];

        (await RunInPowerShellAsync(lab, Legacy, string.Join('\n', [.. withoutAField, .. cases.Select(one => one.Line)]))).Succeeded();

        foreach (var (_, target, field, value) in cases)
        {
            Assert.Equal(value, (await lab.KubectlAsync("get", target, "-o", $"jsonpath={{{field}}}")).Succeeded().Output);
        }
    }

    private static async Task PlayAsync(DemoProgram lab, string breakLine, Func<string, Task<ToolAnswer>> paste)
    {
        (await paste($"{breakLine}\n{Scene.WaitForRecovery(Cluster)}")).Succeeded();
        await PhaseAsync("AwaitingRepair");

        (await paste(await LinesAsync(lab, """{"kind":"federate","cluster":"demo-clustera"}"""))).Succeeded();
        await lab.StatusBecomesAsync("/", 200);

        (await paste(await LinesAsync(lab, Requests.Repair))).Succeeded();
        await PhaseAsync("Healthy");

        (await paste(await LinesAsync(lab, Requests.Reset))).Succeeded();
        await Until.SeenAsync("nothing left to reset", () => LinesAsync(lab, Requests.Reset), lines => lines == "");

        Task PhaseAsync(string phase) => Until.SeenAsync(phase, lab.ClusterAsync, cluster => $"{cluster["diagnosis"]!["phase"]}" == phase);
    }

    private static async Task<string> LinesAsync(DemoProgram lab, string request)
    {
        var plan = await Until.SeenAsync(
            $"a plan for {request}", () => lab.AskAsync(request, "?validateOnly=true"), response => (bool)response.Body["allowed"]!);
        return string.Join('\n', plan.Body["kubectl"]!.AsArray());
    }

    /// <summary>Leaves only kubectl on the PATH, because Windows lacks programs such as printf.</summary>
    private static Task<ToolAnswer> RunInPowerShellAsync(DemoProgram lab, string mode, string lines)
    {
        var kubectl = Path.Combine(lab.Folder, "kubectl");
        if (!File.Exists(kubectl))
        {
            File.CreateSymbolicLink(kubectl, PathTools.Find("kubectl"));
        }
        var script = $"""
            $Env:PATH = '{lab.Folder}'
            $PSNativeCommandArgumentPassing = '{mode}'
            $PSNativeCommandUseErrorActionPreference = $true
            $ErrorActionPreference = 'Stop'
            {lines}
            """;
        var environment = LabTools.Environment(lab);
        environment["POWERSHELL_TELEMETRY_OPTOUT"] = "1";
        return Tool.RunAsync("pwsh", ["-NoProfile", "-NonInteractive", "-Command", script], environment: environment);
    }

    [GeneratedRegex("```powershell\n(.*)\n```")]
    private static partial Regex FencedPowerShell();
}
