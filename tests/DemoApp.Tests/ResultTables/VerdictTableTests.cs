using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Lessons;
using Xunit;

namespace DemoApp.Tests.ResultTables;

public sealed class VerdictTableTests
{
    [Fact]
    public void Verdict_OfEachMeasurement_IsAsTheTableSays() => Table.Check("verdicts.txt", Describe);

    private static Field[] Describe(string row)
    {
        var words = row.Split(' ');
        var script = LessonScript.Find(words[0])!;
        var values = words[1..].Select(word => word.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]);
        var run = ParseRun("lesson-report", values.GetValueOrDefault("run", "0s,0/0"))!;
        var outage = ParseRun("outage-report", values.GetValueOrDefault("outage"));
        var worstDowntime = Number(values.GetValueOrDefault("worst-shop", "0s"));
        var measured = new LessonMeasurements(run with { MaxDowntimeSeconds = worstDowntime }, outage)
        {
            AtCut = ParseCounts(values.GetValueOrDefault("at-cut")),
            Apart = ParseCounts(values.GetValueOrDefault("apart")),
            AtEnd = ParseCounts(values.GetValueOrDefault("at-end")),
        };
        var playing = new LessonView(script.Id, script.Title, "a", "", "")
        {
            OwnVisitsFailed = Number(values.GetValueOrDefault("own-visits-failed", "0")),
            Counts = values.TryGetValue("cut", out var seconds) ? SampleCut(Number(seconds)) : [],
        };

        var view = script.Judge(playing, measured);

        return
        [
            new(view.AsAnnounced == true ? "as announced" : "not as announced", view.Headline),
            new("text", view.Text),
            Field.Lines("figures", view.Figures.Select(figure =>
                $"{figure.Text} {figure.Label} [{figure.Id} {figure.Value}{Field.If(figure.IsMain, ", large")}]")),
            Field.List("timelines", view.Timelines.Select(timeline => $"{timeline.Title} [{timeline.Report} in {timeline.Cluster}]")),
        ];
    }

    private static int Number(string text) => int.Parse(text.TrimEnd('s'), CultureInfo.InvariantCulture);

    private static ImmutableArray<CountSample> SampleCut(int seconds) =>
        [new(4, IsCut: false, []), new(5.2, IsCut: true, []), new(5 + seconds, IsCut: true, []), new(9 + seconds, IsCut: false, [])];

    private static RunFigures? ParseRun(string report, string? text) => text?.Split(',', '/') is [var downtime, var failed, var requests]
        ? new(report, Situation.Start, Number(downtime), Number(requests), Number(failed)) : null;

    private static VisitCounts? ParseCounts(string? text) => text is null ? null : new(ByCluster(
        text.Split('/').Select(database => ByCluster(database.Split('+').Select(visits => (long)Number(visits))))));

    private static ImmutableDictionary<string, T> ByCluster<T>(IEnumerable<T> values) =>
        values.Index().ToImmutableDictionary(item => $"{(char)('a' + item.Index)}", item => item.Item);
}
