using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Findings;
using DemoApp.Features.Reports.Model;
using DemoApp.Tests.Features.Reports.Documents;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Findings;

public sealed class FindingComparisonTests
{
    private static readonly TimelineEvent Recovery = new(1, Samples.Began, EventKind.Recovery, "demo-clustera", "spec.clusterRecovery set to true", "true");

    [Theory]
    [InlineData("demo-clustera", null, "incomplete", "No cause named. Actual cause: deleted database pods in demo-clustera")]
    [InlineData("demo-clustera", "killPods", "right", "Correct cluster. Correct cause (deleted database pods).")]
    [InlineData("demo-clustera", "break", "wrong", "Correct cluster. Wrong cause (an unfinished cluster recovery).")]
    [InlineData("demo-clusterb", "killPods", "wrong", "Wrong cluster. Correct cause (deleted database pods).")]
    [InlineData("demo-clusterb", "fault", "wrong", "Wrong cluster. Wrong cause (a network fault")]
    public void Finding_OfAnOperation_IsComparedWithIt(string cluster, string? kind, string verdict, string words)
    {
        var report = Samples.Report(events: Found(cluster, kind)) with { Operations = [Operation("killPods"), Operation("repair")] };
        Expect(report, verdict, words);
    }

    [Fact]
    public void Finding_OfABreakByKubectl_IsComparedWithTheOrderThatWasSeen() =>
        Expect(Samples.Report(events: [Recovery, Found("demo-clustera", "break")]), "right", "recovery in demo-clustera");

    [Theory]
    [InlineData("silent", null, "right", "Correct cluster. Correct cause (a network fault between shop and database).")]
    [InlineData("slow", 100.0, "unverified", "Correct cluster. First symptom")]
    public void Finding_OfAFaultByKubectl_IsComparedWithIt_IfItCanCauseAnOutage(string kind, double? latency, string verdict, string words)
    {
        var faults = FaultEvents.ToValue([new("cut", kind, latency, [], "to", null)]);
        var started = new TimelineEvent(1, Samples.Began, EventKind.Faults, "demo-clustera", "fault cut started", faults);
        Expect(Samples.Report(events: [started, Found("demo-clustera", "fault")]), verdict, words);
    }

    [Fact]
    public void Finding_WhereNobodyToldWhatWasDone_IsUnverified() => Expect(
        Samples.Report(events: Found("demo-clustera", "break")) with { Cause = "demo-clustera: testdb Silent" }, "unverified",
        "Correct cluster. First symptom: demo-clustera: testdb Silent");

    [Fact]
    public void Finding_OfAClusterThatWasOnlyScaled_IsWrong() => Expect(
        Samples.Report(events: [Recovery, Found("demo-clusterb", null)]) with { Operations = [Operation("scale", "demo-clusterb")] },
        "wrong", "Actual cause: an unfinished cluster recovery in demo-clustera)");

    [Fact]
    public void Finding_InADrill_IsNotJudgedByTheLearnersOwnFix() => Expect(
        Samples.Report(events: [Recovery, Found("demo-clustera", "break") with { Causes = [new("killPods", "demo-clustera")] }]),
        "wrong", "Actual cause: deleted database pods in demo-clustera)");

    [Theory]
    [InlineData("a", null, "incomplete")]
    [InlineData("a", "break", "unverified")]
    [InlineData("b", null, "wrong")]
    [InlineData("b", "break", "wrong")]
    public void Finding_WithoutAKnownCause_IsJudgedByTheFirstSymptom(string cluster, string? kind, string verdict) =>
        Assert.Equal(new Judgement(cluster == "a", IsKind: null, verdict), FindingComparison.Judge(cluster, kind, [], firstBroken: "a"));

    private static void Expect(Report report, string verdict, string words)
    {
        var found = FindingComparison.Of(report).Events.Single(seen => seen.Kind == EventKind.Finding);
        Assert.Equal(verdict, found.Value);
        Assert.Contains(words, found.Text, StringComparison.Ordinal);
    }

    private static TimelineEvent Found(string cluster, string? kind) => new(2, Samples.Began, EventKind.Finding, cluster, "finding: pods are gone", kind, By: "a class");

    private static OperationReport Operation(string kind, string cluster = "demo-clustera") =>
        new("1", OperationKinds.Named(kind), OperationStatus.Succeeded, [cluster], "presenter", Samples.Began, null);
}
