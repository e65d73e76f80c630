using System.Collections.Immutable;
using DemoApp.Features.Reports.Events;

namespace DemoApp.Features.Reports.Documents;

/// <summary>A moment of an outage that a chart names, and the event that was it.</summary>
internal sealed record ReportMark(string Word, TimelineEvent Seen);

/// <summary>Break, 500, 504, back, repaired: each once in an outage, and in this order. wwwroot/js/shared/chart-marks.js has the same for live charts.</summary>
internal static class ReportMarks
{
    private const string Own = "testdb";
    private const string Group = "group";

    public static ImmutableArray<ReportMark> Of(Report report, string site)
    {
        var start = report.Start.FirstOrDefault(cluster => cluster.Name == site)?.Values;
        var (route, federated) = (start?.GetValueOrDefault(EventKind.Route) ?? Own, start?.GetValueOrDefault(EventKind.Federated) ?? "");
        var marks = ImmutableArray.CreateBuilder<ReportMark>();
        var told = new HashSet<string>();  // of the outage that goes on
        foreach (var seen in report.Events.Where(seen => seen.Cluster == site))
        {
            route = seen.Kind == EventKind.Route ? seen.Value ?? route : route;
            federated = seen.Kind == EventKind.Federated ? seen.Value ?? federated : federated;
            var failure = (seen.Kind, seen.Value) switch
            {
                (EventKind.Database, "Refused") => "500",
                (EventKind.Database, "Silent") => "504",
                _ => null,
            };
            Mark("break", failure is not null || seen is { Kind: EventKind.Recovery, Value: "true" });
            // Of a database that fails attendees see nothing while their page is served by another one.
            Mark(failure ?? "", failure is not null && route == Own);
            var failed = told.Contains("500") || told.Contains("504");
            var repaired = seen is { Kind: EventKind.Database, Value: "Serving" };
            var elsewhere = route == Group || (route != Own && federated.Contains(" Serving", StringComparison.Ordinal));
            Mark("back", failed && (elsewhere || repaired || seen is { Kind: EventKind.Attendees, Value: "200" }));
            Mark("repaired", repaired && told.Count > 0);
            if (repaired || (!failed && seen is { Kind: EventKind.Recovery, Value: "false" }))
            {
                told.Clear();
            }

            void Mark(string word, bool isNow)
            {
                if (isNow && told.Add(word))
                {
                    marks.Add(new(word, seen));
                }
            }
        }
        return marks.ToImmutable();
    }
}
