using System.Globalization;
using DemoApp.Tester.Clients;

namespace DemoApp.Features.Applications;

/// <summary>Explains an application's behaviour during an outage, and adds the advice for its client.</summary>
internal static class BehaviourWords
{
    /// <summary>Shorter delays are not reported, because users do not notice them.</summary>
    private static readonly TimeSpan Noticeable = TimeSpan.FromSeconds(1.5);

    /// <summary>Below this many commands per second, an application is too idle for its reconnect delay to mean anything.</summary>
    private const double MinCommandRate = 0.1;

    /// <returns>Null if there is nothing to report yet.</returns>
    public static string? Describe(ApplicationStatus one)
    {
        if (one.Failover is { } failover && !(failover.ReturnedAt < one.Outage?.Site.BeganAt))
        {
            return DescribeFailover(failover, one.Outage?.Site);
        }
        if (one.Outage is not { Site.EndedAt: not null } outage)
        {
            return null;
        }
        if (one.Name == ApplicationStatus.Own)
        {
            return "The shop times out each request (Testdb:Deadline), and reconnects as soon as testdb responds.";
        }
        if (outage.UsedInstead is { } site)
        {
            return $"It was using {site} during this outage.";
        }
        var library = ClientLibrary.Find(one.Library);
        var timeoutAdvice = one.UsesBlockingReads ? ClientAdvice.ForBlockingReads : ClientAdvice.ForLongWait(library);
        var reconnectAdvice = one.UsesBlockingReads ? ClientAdvice.ForLateRead : ClientAdvice.ForLateReturn(library);
        string[] sentences = [.. DescribeWait(outage, library, timeoutAdvice), .. DescribeReturn(outage, reconnectAdvice)];
        return sentences.Length > 0 ? string.Join(' ', sentences.Distinct()) : DescribeSuccess(outage, library);
    }

    private static string DescribeFailover(ApplicationFailover failover, SiteOutage? outage)
    {
        var cause = outage is not null && failover.WasCausedBy(outage) ? outage : null;
        var moved = $"It failed over to {failover.To}{(cause is null ? "" : $" after {Format(failover.MovedAt - cause.BeganAt)}")}";
        return (failover.ReturnedAt, cause) switch
        {
            ({ } at, { EndedAt: { } ended }) => $"{moved}, and failed back {Format(at - ended)} after testdb returned.",
            ({ } at, _) => $"{moved}, and failed back {Format(at - failover.MovedAt)} later.",
            (null, { EndedAt: null }) => $"{moved}.",
            _ => $"{moved}, and has not failed back.",
        };
    }

    private static string[] DescribeWait(ApplicationOutage outage, ClientLibrary library, string advice)
    {
        return outage switch
        {
            { LongestWait: { } wait } when wait >= Noticeable && library.Multiplexes =>
                [$"A connection waited {Format(wait)} for a response; its callers may have timed out sooner.", advice],
            { LongestWait: { } wait, GaveUp: false } when wait >= Noticeable =>
                [$"It waited {Format(wait)} for a response, until testdb returned.", advice],
            { LongestWait: { } wait } when wait >= Noticeable => [$"It waited {Format(wait)} for a response.", advice],
            { SharedWait: { } wait } =>
                [$"It or another app at its address waited {Format(wait)}. Both wait for a response before they give their name."],
            { LongestWait: null, Unanswered: > 0 } =>
                ["It leaves timed-out connections open, so testdb cannot tell how long it waited.", advice],
            _ => [],
        };
    }

    private static string[] DescribeReturn(ApplicationOutage outage, string advice) => outage switch
    {
        { BackAfter: null, CommandsBefore: < MinCommandRate } => ["It was idle before the outage, and may reconnect when it is next used."],
        { BackAfter: null } => ["It has not reconnected yet.", advice],
        { CommandsBefore: < MinCommandRate } => [],
        { BackAfter: { } back } when back >= Noticeable =>
            [$"It reconnected {Format(back)} after testdb returned.", advice],
        _ => [],
    };

    private static string? DescribeSuccess(ApplicationOutage outage, ClientLibrary library) => outage switch
    {
        { Unanswered: > 0, LongestWait: { } wait } =>
            $"No connection waited longer than {Format(wait)}{(library.Multiplexes ? "; testdb cannot see queued requests" : "")}.",
        { Unanswered: 0, Site.Silent: var silent } when silent >= Noticeable => "It sent no request while testdb was silent.",
        _ => null,
    };

    /// <summary>A negative duration, from an application that was faster than DemoApp's probes, reads as zero.</summary>
    private static string Format(TimeSpan time) => Math.Max(0, time.TotalSeconds) switch
    {
        < 9.95 and var seconds => string.Create(CultureInfo.InvariantCulture, $"{seconds:0.0} s"),
        < 120 and var seconds => string.Create(CultureInfo.InvariantCulture, $"{Math.Floor(seconds):0} s"),
        var seconds => string.Create(CultureInfo.InvariantCulture, $"{Math.Floor(seconds / 60):0} min {Math.Floor(seconds % 60):0} s"),
    };
}
