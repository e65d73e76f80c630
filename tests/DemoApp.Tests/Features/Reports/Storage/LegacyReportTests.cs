using System.Text.Json.Nodes;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Storage;
using DemoApp.Tests.Features.Reports.Documents;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Storage;

public sealed class LegacyReportTests
{
    [Theory]
    [InlineData("break of a and b", "break in a and b")]
    [InlineData("killPods of a", "pods killed in a")]
    [InlineData("a: testdb Refused", "a: testdb Down")]
    public void Cause_ReadsAsBefore(string stored, string label)
    {
        var report = Reopen(Samples.Report() with { Cause = stored, Ended = "the application ended unexpectedly" });

        Assert.Equal((stored, label, EndReason.Interrupted), (report.Cause, report.CauseLabel, report.EndReason));
    }

    [Fact]
    public void FindingsAndFaults_GetTheFieldsThatPagesRead()
    {
        const string Fault = """[{"name":"lag","kind":"slow","latencyMs":2000,"peers":[],"direction":"to","since":null}]""";

        var events = Reopen(Samples.Report(events:
        [
            Samples.Event("finding: no pods", kind: EventKind.Finding), Samples.Event("", kind: EventKind.Faults) with { Value = Fault },
        ])).Events;

        var fault = JsonNode.Parse(events[1].Value!)![0]!;
        Assert.Equal(("no pods", true, "+2.0 s"), (events[0].Diagnosis, (bool)fault["blocks"]!, $"{fault["label"]}"));
        Assert.Contains("in demo-clustera by 2.0 s", $"{fault["caption"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"total":2,"incomplete":1,"leftEarlier":1}""", null, null)]
    [InlineData("""{"total":4,"incomplete":2,"leftEarlier":1}""", 3, 1)]
    [InlineData("""{"total":2,"incomplete":1,"leftEarlier":0}""", 2, 1)]
    [InlineData("""{"total":2,"incomplete":1}""", 2, 1)]
    public void Replica_ThatLeftBeforeTheRun_IsSubtractedOnce(string stored, int? total, int? incomplete)
    {
        var json = JsonNode.Parse(ReportJson.Write(Samples.Report()))!;
        json["replicas"] = JsonNode.Parse(stored);

        var read = ReportJson.Read(json.ToJsonString(), "test");
        var savedAgain = ReportJson.Read(ReportJson.Write(read), "test");

        Assert.Equal((total, incomplete), (read.Replicas?.Total, read.Replicas?.Incomplete));
        Assert.Equal(read.Replicas, savedAgain.Replicas);
    }

    private static Report Reopen(Report report)
    {
        var json = JsonNode.Parse(ReportJson.Write(report))!.AsObject();
        json.Remove("causeLabel");
        json.Remove("endReason");
        return ReportJson.Read(json.ToJsonString(), "test")!;
    }
}
