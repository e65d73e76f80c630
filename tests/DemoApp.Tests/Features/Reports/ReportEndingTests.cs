using System.Text.Json.Nodes;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Storage;
using DemoApp.Platform.Files;
using DemoApp.Tests.Features.Reports.Documents;
using Xunit;

namespace DemoApp.Tests.Features.Reports;

/// <summary>What a replay ends with, and how the list of saved runs tells a lesson from the talk.</summary>
public sealed class ReportEndingTests
{
    private static readonly string Sample =
        File.ReadAllText(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "wwwroot", "recordings", "story.json"));

    private static readonly Report Story = ReportJson.Read(Sample, "story.json");

    [Fact]
    public void Story_HasTheThreeTakeaways_AndSoHasTheSample()
    {
        string[] takeaways =
        [
            "Ready pods are not a working database.",
            "Every call needs a short timeout.",
            "A failover needs a second copy, and a client that reconnects.",
        ];

        Assert.Equal(takeaways, EventEnrichment.Add(Story).Takeaways?.ToArray());
        Assert.Equal(takeaways, JsonNode.Parse(Sample)!["takeaways"]!.AsArray().GetValues<string>());
    }

    [Fact]
    public void Run_OfALesson_OfAPartition_OrWithoutARepair_HasNoTakeaways()
    {
        var repairedAt = Story.FirstBroken()!.Times.RepairedAt;
        Report[] runs =
        [
            Story with { Lesson = "break-prepared" },
            RecordedRunTests.Read("runs/report-partition.json.gz"),
            Story with { Events = Story.Events.RemoveAll(change => change.At >= repairedAt) },
        ];

        Assert.All(runs, run => Assert.Null(EventEnrichment.Add(run).Takeaways));
    }

    [Theory]
    [InlineData(null, "Break of a")]
    [InlineData("break-prepared", "Break of a, in the lesson “Break it again, prepared”")]
    public void Label_InTheList_NamesTheLesson(string? lesson, string label) =>
        Assert.Equal(label, (Story with { CauseLabel = "Break of a", Lesson = lesson }).Summarize().CauseLabel);
}
