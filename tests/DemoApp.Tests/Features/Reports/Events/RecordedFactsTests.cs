using System.Collections.Immutable;
using System.Text.Json;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Storage;
using DemoApp.Kubernetes;
using DemoApp.Tests.Features.Diagnosis;
using DemoApp.Tests.Features.Reports.Documents;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Events;

public sealed class RecordedFactsTests
{
    private static readonly string[] Words =
        "ok ok ok flag silent refused unprobed rerouted errors blind partition slow growing Initializing Error".Split(' ');

    /// <summary>The texts name another StatefulSet's pod, and never change, so only the facts can explain the diagnosis.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(7)]
    public void StoredRun_OfAnyNumberOfNodes_ReplaysTheLiveDiagnosis(int nodes)
    {
        var random = new Random(nodes);
        var values =
            ImmutableSortedDictionary<EventKind, string>.Empty.Add(EventKind.State, "Serving").Add(EventKind.Pods, "kafka-4 0/1 Error");
        List<ClusterDiagnosis> live = [ClusterDiagnosis.Next(null, Observe("ok", nodes), Samples.Began)];
        List<TimelineEvent> events = [];
        for (var second = 1; second < 100; second++)
        {
            var facts = Observe(string.Join(' ', random.GetItems(Words, 2)), Math.Min(nodes, random.Next(nodes * 3)));
            var next = ClusterDiagnosis.Next(live[^1], facts, Samples.Began.AddSeconds(second));
            events.AddRange(ClusterEvents.Between(Record(live[^1]), Record(next), Samples.Began.AddSeconds(second)));
            live.Add(next);
        }

        var stored =
            ReportJson.Read(ReportJson.Write(Samples.Report("a") with { Start = [Record(live[0])], Events = [.. events] }), "test")!;

        Assert.All(live, (expected, second) =>
        {
            var replay =
                RecordedClusters.AtEndOf(stored with { Events = stored.Events.RemoveAll(e => e.At > Samples.Began.AddSeconds(second)) });
            Assert.Equal(JsonSerializer.Serialize(expected), JsonSerializer.Serialize(replay.Diagnoses["a"]));
        });

        ClusterStart Record(ClusterDiagnosis cluster) => new("a", values) { Facts = RecordedFacts.From(cluster.Facts) };

        ClusterFacts Observe(string words, int ready) => Facts.Parse(words) with
        {
            Quorum = new(nodes, [.. Enumerable.Range(0, ready).Select(n => new PodSnapshot($"a-{n}", "2/2", "Running", "0", "1m", null))]),
        };
    }
}
