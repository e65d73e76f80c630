using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Findings;
using DemoApp.Tests.Features.Reports.Documents;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Findings;

public sealed class FindingComparisonTests
{
    private static readonly TimelineEvent Recovery = new(1, Samples.Began, EventKind.Recovery, "demo-clustera", "spec.clusterRecovery set to true", "true");

    [Theory]
    [InlineData("demo-clustera", null, "right", "demo-clustera is right. Really done: killPods of demo-clustera")]
    [InlineData("demo-clustera", "killPods", "right", "demo-clustera is right, killPods is right.")]
    [InlineData("demo-clustera", "break", "wrong", "demo-clustera is right, break is wrong.")]
    [InlineData("demo-clusterb", "killPods", "wrong", "demo-clusterb is wrong, killPods is wrong.")]
    public void Finding_OfAnOperation_IsComparedWithIt(string cluster, string? kind, string verdict, string words)
    {
        var report = Samples.Report(events: Found(cluster, kind)) with { Operations = [Operation("killPods"), Operation("repair")] };
        Expect(report, verdict, words);
    }

    [Fact]
    public void Finding_OfABreakByKubectl_IsComparedWithTheOrderThatWasSeen() =>
        Expect(Samples.Report(events: [Recovery, Found("demo-clustera", "break")]), "right", "Really done: break of demo-clustera");

    /// <summary>A fault of the network leaves no trace but its symptoms.</summary>
    [Fact]
    public void Finding_WhereNobodyToldWhatWasDone_IsJudgedByItsPlaceAlone() => Expect(
        Samples.Report(events: Found("demo-clustera", "break")) with { Cause = "demo-clustera: testdb Silent" }, "right",
        "demo-clustera is right. First sign: demo-clustera: testdb Silent");

    private static void Expect(Report report, string verdict, string words)
    {
        var found = FindingComparison.Of(report).Events.Single(seen => seen.Kind == EventKind.Finding);
        Assert.Equal(verdict, found.Value);
        Assert.Contains(words, found.Text, StringComparison.Ordinal);
    }

    private static TimelineEvent Found(string cluster, string? kind) => new(2, Samples.Began, EventKind.Finding, cluster, "finding: pods are gone", kind, By: "a class");

    private static OperationReport Operation(string kind) => new("1", kind, "succeeded", ["demo-clustera"], "presenter", Samples.Began, null);
}
