using System.Collections.Immutable;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Storage;
using DemoApp.Platform.Files;
using DemoApp.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Events;

/// <summary>Cuts the replay's sample, a whole story, in two. The second part begins as a starting lab shows its clusters.</summary>
public sealed class ResumedEventsTests
{
    private static readonly Report Story = ReportJson.Read(
        File.ReadAllText(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), "wwwroot", "recordings", "story.json")), "the sample");

    [Fact]
    public void Restart_AfterEachObservationOfAStory_AddsNoEvent_AndChangesNoFigure()
    {
        var cuts = Enumerable.Range(1, Story.Events.Length - 1)
            .Where(cut => Story.Events.Take(cut).Max(change => change.At) < Story.Events.Skip(cut).Min(change => change.At)).ToArray();

        Assert.InRange(cuts.Length, 30, Story.Events.Length);
        Assert.All(cuts, cut =>
        {
            var stored = StopAfter(cut);
            var clusters = RecordedClusters.AtEndOf(stored).Current;
            var repeated = stored.Events.Where(change => change.Kind == EventKind.Attendees).TakeLast(1);
            var start = clusters.SelectMany(cluster => Observe(Blank(cluster), Starting(cluster), cluster)).Concat(repeated);
            var restartedAt = stored.EndedAt!.Value.AddTicks(1);

            var joined = Join(stored, [.. start.Select(change => change with { At = restartedAt }), .. Story.Events[cut..]], restartedAt);

            Assert.Equal(Describe(Story.Events), Describe(joined));
            Assert.Equal(ReportFigures.Measure(Story), ReportFigures.Measure(Story with { Events = joined }));
        });
    }

    [Fact]
    public void Change_WhileDemoAppWasStopped_IsOneEvent()
    {
        var stored = StopAfter(Story.Events.TakeWhile(change => change is not { Kind: EventKind.Recovery, Value: "false" }).Count());
        var start = RecordedClusters.AtEndOf(stored).Current.SelectMany(cluster =>
            Observe(Blank(cluster), cluster with { Values = cluster.Values.SetItem(EventKind.Recovery, "false") }));

        var joined = Join(stored, [.. start], stored.EndedAt!.Value);

        Assert.Equal(["demo-clustera Recovery false"], Describe(joined[stored.Events.Length..]));
    }

    [Theory]
    [InlineData(119, "")]
    [InlineData(121, "demo-clustera Reach no, demo-clustera Database Serving")]
    public void Cluster_WhoseApiServerNeverAnswers_ShowsItsDatabaseAfterTwoMinutes_AndKeepsItsPods(int seconds, string expected)
    {
        var stored = StopAfter(Story.Events.TakeWhile(change => change.Kind != EventKind.Route).Count());
        var blank = Blank(RecordedClusters.AtEndOf(stored)["demo-clustera"]);
        var repaired = blank with
        {
            Values = blank.Values.SetItem(EventKind.Database, "Serving"),
            Facts = blank.Facts! with { Database = TestdbStatus.Serving },
        };

        var added = Join(stored, [.. Observe(blank, repaired)], stored.EndedAt!.Value.AddSeconds(seconds))[stored.Events.Length..];

        Assert.Equal(expected, string.Join(", ", Describe(added.Where(change => change.Cluster == blank.Name))));
    }

    private static Report StopAfter(int events) =>
        Story with { Status = "stopped", Events = Story.Events[..events], EndedAt = Story.Events[..events].Max(change => change.At) };

    private static ImmutableArray<TimelineEvent> Join(Report stored, TimelineEvent[] logged, DateTimeOffset until) =>
        new ResumedEvents(stored, stored.EndedAt!.Value, until).Join(
            stored.Start.ToDictionary(cluster => cluster.Name, Blank),
            [.. logged.Select((change, index) => change with { Sequence = index + 1 })]);

    private static IEnumerable<TimelineEvent> Observe(params ClusterStart[] states) =>
        states.Zip(states.Skip(1)).SelectMany(pair => ClusterEvents.Between(pair.First, pair.Second, Story.BeganAt));

    /// <summary>Returns the cluster before the first reply of its API server and of its database.</summary>
    private static ClusterStart Blank(ClusterStart cluster)
    {
        Dictionary<EventKind, string> defaults = new()
        {
            [EventKind.Reach] = "no",
            [EventKind.State] = "Unknown",
            [EventKind.Recovery] = "false",
            [EventKind.Database] = "Unknown",
            [EventKind.Route] = TestdbRoute.Own,
        };
        var values = cluster.Values.Keys.ToImmutableSortedDictionary(kind => kind, kind => defaults.GetValueOrDefault(kind, "none"));
        var facts = cluster.Facts! with { Rec = null, Pods = [], IsListed = false, IsCurrent = false, Route = TestdbRoute.Own };
        return cluster with { Values = values, Facts = facts with { Database = TestdbStatus.Unknown, Shop = TestdbStatus.Unknown } };
    }

    /// <summary>Returns the cluster when it is listed, but its ports are closed, and its shop has the default route.</summary>
    private static ClusterStart Starting(ClusterStart cluster)
    {
        var status = cluster.Facts!.ToFacts(cluster.Name).Quorum.Ready > 0 ? TestdbStatus.Refused : cluster.Facts.Database;
        return cluster with
        {
            Values = cluster.Values.SetItem(EventKind.Database, $"{status}").SetItem(EventKind.Route, TestdbRoute.Own),
            Facts = cluster.Facts with { Database = status, Shop = status, Route = TestdbRoute.Own },
        };
    }

    private static string[] Describe(IEnumerable<TimelineEvent> events) =>
        [.. EventText.Visible(events).Select(change => $"{change.Cluster} {change.Kind} {change.Value ?? change.Text}")];
}
