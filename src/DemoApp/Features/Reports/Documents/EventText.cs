using DemoApp.Features.Reports.Events;

namespace DemoApp.Features.Reports.Documents;

/// <summary>Events as the screens speak of them. A record keeps its own values, so that those of every release can be read.</summary>
internal static class EventText
{
    /// <summary>A cluster's state joins its rec and its testdb in one value, and each of them has an event of its own.</summary>
    public static IEnumerable<TimelineEvent> Told(IEnumerable<TimelineEvent> events) => events.Where(e => e.Kind != EventKind.State)
        .Select(e => e.Kind is EventKind.Database or EventKind.Federated ? e with { Text = Of(e.Text) } : e);

    /// <summary>A database that refuses connections is down.</summary>
    public static string Of(string observed) => observed.Replace("Refused", "Down", StringComparison.Ordinal);
}
