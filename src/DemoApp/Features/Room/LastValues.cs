namespace DemoApp.Features.Room;

/// <summary>Each attendee's last value, in whichever order the replicas learn of the values. Its owner locks.</summary>
/// <param name="breakTie">Orders two values of the same moment, so that all replicas keep the same one.</param>
internal sealed class LastValues<T>(Comparison<T> breakTie)
{
    /// <summary>A client can invent cookies. This many answers fit into a replica's ConfigMap beside the rest of its record.</summary>
    public const int MaxAttendees = 20_000;

    private readonly SortedDictionary<string, Timed<T>> byAttendee = new(StringComparer.Ordinal);

    /// <summary>The order is that of the attendees' keys, so it is the same on every replica.</summary>
    public IReadOnlyDictionary<string, Timed<T>> ByAttendee => byAttendee;

    /// <returns>False if a later value of that attendee is known, or if there is no room for another attendee.</returns>
    public bool TrySet(string attendee, T value, long at)
    {
        var isNews = byAttendee.TryGetValue(attendee, out var known) ? IsLater(value, at, known) : byAttendee.Count < MaxAttendees;
        if (isNews)
        {
            byAttendee[attendee] = new(value, at);
        }
        return isNews;
    }

    private bool IsLater(T value, long at, Timed<T> known) => at == known.At ? breakTie(value, known.Value) > 0 : at > known.At;
}

/// <param name="At">Milliseconds, from a start that all replicas share.</param>
internal readonly record struct Timed<T>(T Value, long At);
