using System.Diagnostics;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Lessons;
using DemoApp.Features.Talk.Stories;
using DemoApp.Kubernetes;
using DemoApp.Platform.Targets;
using Xunit;

namespace DemoApp.Tests.Platform;

/// <summary>A line that is pasted into a shell means what it shows.</summary>
[CiTier]
public sealed class ShellCommandTests
{
    [Theory]
    [InlineData("demo-clustera", "demo-clustera")]
    [InlineData("arn:aws:eks:eu-west-1:1:cluster/x", "arn:aws:eks:eu-west-1:1:cluster/x")]
    [InlineData("admin@lab", "admin@lab")]
    [InlineData("@lab", "'@lab'")]
    [InlineData("=lab", "'=lab'")]
    [InlineData("", "''")]
    [InlineData("~/x", "'~/x'")]
    [InlineData("{\"a\":1}", "'{\"a\":1}'")]
    [InlineData("a\u0003touch ran\r", "'a?touch ran?'")]
    public void Word_IsQuotedOnlyWhereItNeedsIt(string word, string quoted) =>
        Assert.Equal(quoted, ShellCommand.Quote(word, isWindows: false));

    [Theory]
    [InlineData("it's", "'it''s'")]
    [InlineData("it’s", "'it’’s'")]
    public void Apostrophe_OnWindows_IsDoubled(string word, string quoted) =>
        Assert.Equal(quoted, ShellCommand.Quote(word, isWindows: true));

    [Fact]
    public async Task Line_ReadByAShell_HasTheWordsItWasMadeOf()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "there is no POSIX shell");
        string[] words = ["my lab $(touch ran)", "it's", "`id`", "a\\b", "*", "!!", "x;y&z|", "\"", "", "ü →", "#no", "-n"];
        var shell = await Process.RunAndCaptureTextAsync(
            "sh", ["-c", $"printf '[%s]' {ShellCommand.Of(words)}"], TestContext.Current.CancellationToken);
        Assert.Equal(string.Concat(words.Select(word => $"[{word}]")), shell.StandardOutput);
    }

    [Fact]
    public void EveryCommand_OfEveryKind_NamesAnOddContextAsOneWord()
    {
        var config = new ClusterConfig("a", null, "my lab $(touch ran)", "redis", "it's a rec", "testdb");
        var cluster = ClusterSnapshot.Unseen(config) with { Connected = true, Rec = new("it's a rec", "Running", "Valid", false), Federated = [],
            Pods = [new("it's a rec-0", "2/2", "Running", "0", "1m", null) { IsNode = true }],
            Chaos = new(true, true, true, [new("theirs", "partition", true)]) };
        var world = Features.Operations.Worlds.Of(cluster);
        OperationRequest[] requests =
        [
            new BreakRequest(["a"]), new RepairRequest(Cluster: "a"), new FederateRequest(["a"]), new UnfederateRequest(["a"]),
            new RouteRequest(Service: "testdb-federated"), new KillPodsRequest(Cluster: "a", Pods: 1),
            new ScaleRequest(Cluster: "a", Nodes: 5), new ResetRequest(), new StoryRequest(Cluster: "a"),
            new FaultRequest(["a"], Fault: "slow"), new EndFaultRequest(["a"]), new LessonRequest("lose-one-pod", "a"),
            new DrillRequest(),
        ];
        Assert.Equal(OperationKinds.All.Select(kind => kind.Name), requests.Select(request => request.Kind.Name));
        Assert.All(requests, request => Assert.All(request.Draft(world).Kubectl, line =>
        {
            Assert.StartsWith("kubectl --context 'my lab $(touch ran)' -n redis ", line.Split(" | ")[^1], StringComparison.Ordinal);
            Assert.DoesNotContain(" it's", line, StringComparison.Ordinal);
            Assert.DoesNotContain("&&", line, StringComparison.Ordinal);
            Assert.True(line == RecoverySteps.PatchLine(cluster) || !line.Split(" | ")[^1].Contains('"'), line);
        }));
    }
}
