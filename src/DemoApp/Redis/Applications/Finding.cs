using System.Globalization;

namespace DemoApp.Redis.Applications;

/// <summary>Explains an application's behaviour during an outage and names the client setting responsible.</summary>
internal static class Finding
{
    /// <summary>Shorter delays are not reported, because users do not notice them.</summary>
    private static readonly TimeSpan Noticeable = TimeSpan.FromSeconds(1.5);

    /// <summary>Below this many commands per second, an application is too idle for its reconnect delay to mean anything.</summary>
    private const double MinCommandRate = 0.1;

    /// <returns>Null if there is nothing to report or the outage has not ended.</returns>
    public static string? Of(ApplicationStatus one)
    {
        if (one.Outage is not { Site.EndedAt: not null } outage)
        {
            return null;
        }
        if (one.Name == ApplicationStatus.Own)
        {
            return "This shop ends a request at a deadline of its own, Testdb:Deadline, and connects anew as soon as testdb answers.";
        }
        var library = ClientLibrary.Find(one.Library);
        string?[] sentences = [Waited(outage, library), Returned(outage, library)];
        return sentences.Any(sentence => sentence is not null)
            ? string.Join(' ', sentences.Where(sentence => sentence is not null)) : Well(outage);
    }

    private static string? Waited(ApplicationOutage outage, ClientLibrary library) => outage switch
    {
        { LongestWait: { } wait, GaveUp: false } when wait >= Noticeable =>
            $"{library.Name} waited {Words(wait)} on a silent connection and had not given up when testdb returned. {Limits(library)}",
        { LongestWait: { } wait } when wait >= Noticeable =>
            $"{library.Name} waited {Words(wait)} on a silent connection. {Limits(library)}",
        _ => null,
    };

    private static string Limits(ClientLibrary library) =>
        $"The limit is {library.Limit}{(library.Request is { } request ? $"; for a single request, {request}" : "")}.";

    private static string? Returned(ApplicationOutage outage, ClientLibrary library) => outage switch
    {
        { BackAfter: null } when library.Pause is { } pause => $"It is not connected yet. The pause between its tries is set by {pause}.",
        { BackAfter: null } => "It is not connected yet. It connects when it is next used.",
        { CommandsBefore: < MinCommandRate } => null,
        { BackAfter: { } back } when back >= Noticeable && library.Pause is { } pause =>
            $"It was back {Words(back)} after testdb. The pause between its tries is set by {pause}.",
        { BackAfter: { } back } when back >= Noticeable => $"It was back {Words(back)} after testdb, when it was next used.",
        _ => null,
    };

    private static string? Well(ApplicationOutage outage) => outage switch
    {
        { Unanswered: > 0, LongestWait: { } wait } => $"No request waited longer than {Words(wait)}.",
        { Unanswered: 0, Site.Silent: var silent } when silent >= Noticeable => "It asked nothing while testdb was silent.",
        _ => null,
    };

    private static string Words(TimeSpan time) => time.TotalSeconds switch
    {
        < 9.95 and var seconds => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.0} s"),
        < 120 and var seconds => string.Create(CultureInfo.InvariantCulture, $"{Math.Floor(seconds):0} s"),
        var seconds => string.Create(CultureInfo.InvariantCulture, $"{Math.Floor(seconds / 60):0} min {Math.Floor(seconds % 60):0} s"),
    };
}
