using DemoApp.Features.Reports.Events;

namespace DemoApp.Features.Reports.Documents;

/// <summary>Rewords events for display. Stored reports keep the original values, so that those of every release stay readable.</summary>
internal static class EventText
{
    /// <summary>Omits state events, because they only combine the rec's and testdb's events.</summary>
    public static IEnumerable<TimelineEvent> Visible(IEnumerable<TimelineEvent> events) => events.Where(e => e.Kind != EventKind.State)
        .Select(e => e.Kind is EventKind.Database or EventKind.Federated ? e with { Text = Of(e.Text) } : e);

    /// <summary>Shows a database that refuses connections as down.</summary>
    public static string Of(string observed) => observed.Replace("Refused", "Down", StringComparison.Ordinal);
}
