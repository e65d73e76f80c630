using DemoApp.Features.Diagnosis;
using DemoApp.Features.Reports.Model;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Events;

/// <summary>
/// Words events for display. Pages call a database that refuses connections "Down", but the API keeps its value "Refused".
/// </summary>
internal static class EventText
{
    private const string Down = "Down";

    /// <summary>Omits state events, because they only combine the rec's and testdb's events.</summary>
    public static IEnumerable<TimelineEvent> Visible(IEnumerable<TimelineEvent> events) =>
        events.Where(e => e.Kind != EventKind.State).Select(e => Label(e) is { } label ? e with { Text = label } : e);

    /// <returns>Null if the event's own text is fit for display.</returns>
    public static string? Label(TimelineEvent change)
    {
        if (change is not { Kind: EventKind.Database or EventKind.Federated, Value: { } value })
        {
            return null;
        }

        var shown = string.Join('\n', value.Split('\n').Select(
            line => string.Join(' ', line.Split(' ').Select(cell => cell == nameof(TestdbStatus.Refused) ? Down : cell))));
        return shown == value ? null : ClusterEvents.Words(change.Kind, "", shown);
    }

    public static string? Describe(Symptom? symptom, string? why) => symptom == Symptom.Refused ? $"testdb {Down}" : why;
}
