using DemoApp.Features.Strategies;
using DemoApp.Platform;
using DemoApp.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Words a slide from its counts. It is pure, and assumes no outcome, because real clusters differ from the lab.</summary>
internal static class ExperimentWords
{
    private const int MaxDots = 400;
    private const string NoResult = "No request has ended yet.";

    public static ExperimentView Describe(ExperimentFacts facts)
    {
        var (slide, sample) = (facts.Shown.Slide, facts.Sample);
        var (replied, failed) = sample.AreTestClients ? (0, 0) : (sample.Replied, sample.Failed);
        var view = new ExperimentView(
            slide.Id, facts.Shown.Cluster, replied, failed, sample.AreTestClients, Headline: "", Explanation: null, slide.Code, Bars: [],
            Dots: [], Legend: [], Conclusion: null, Note: sample.AreTestClients ? "No phone takes part, so ten test clients do." : null);
        return slide.StageWords(view, facts);
    }

    public static ExperimentView DescribeDefaults(ExperimentView view, ExperimentFacts facts)
    {
        var sample = facts.Sample;
        var hangs = sample.Typical is { Outcome: ExperimentOutcome.Failed, WaitedMs: > 2000 };
        var reader = sample.Party == Party.Desk ? "Your request" : $"Each {Noun(sample)}";
        return view with
        {
            Headline = DescribeWait("With the defaults", sample),
            Explanation = $"{reader} reads from the database, through StackExchange.Redis with its default settings.",
            Bars = [.. CreateBar("library's defaults", sample.Typical, isCurrent: true)],
            Conclusion = DescribeFailures(facts) + (hangs ? " A page that made this call would hang just as long." : ""),
        };
    }

    public static ExperimentView DescribeTimeout(ExperimentView view, ExperimentFacts facts)
    {
        var (sample, before) = (facts.Sample, facts.Defaults);
        var isSooner = sample.Replied == 0 && before.Replied == 0
            && before.Typical?.WaitedMs - sample.Typical?.WaitedMs > OutageWait.NoticeableMs;
        var sooner = sample.Count == 1 ? " It only fails sooner." : " They only fail sooner.";
        var label = before.AreTestClients && !sample.AreTestClients ? "defaults (test clients)" : "library's defaults";
        var breaker = facts.Breaker is { MostlyFailed: true } wait ? new ExperimentResult(ExperimentOutcome.Failed, wait.P50Ms) : null;
        var aboutBreaker = breaker is null ? "" : " The shop adds Polly's circuit breaker, and does not even try.";
        return view with
        {
            Headline = DescribeWait("With a short timeout", sample),
            Bars =
            [
                .. CreateBar(label, before.Typical, isCurrent: false),
                .. CreateBar("a short timeout", sample.Typical, isCurrent: true),
                .. CreateBar("Polly's circuit breaker", breaker, isCurrent: false),
            ],
            Conclusion = DescribeFailures(facts) + (isSooner ? sooner : "") + aboutBreaker,
        };
    }

    public static ExperimentView DescribeOneConnection(ExperimentView view, ExperimentFacts facts)
    {
        var sample = facts.Sample;
        var service = facts.IsCauseHidden ? "" : "The Service chooses a database once for each connection. ";
        var noun = sample.Party == Party.Desk ? "connection" : Noun(sample);
        return ConnectionDrawing.Add(AddDots(view, sample), facts, noun, typical => $"no reply in {typical.Wait}") with
        {
            ShowsCode = false,
            Headline = sample.Count == 0 ? "Over one connection, who gets a reply?" : $"{Capitalize(DescribeCounts(sample, noun))}.",
            Explanation = $"{service}This client never gives up a connection, like ioredis and node-redis by default.",
            Conclusion = sample.Count == 0 ? NoResult : null,
        };
    }

    public static ExperimentView DescribeReconnect(ExperimentView view, ExperimentFacts facts)
    {
        var sample = facts.Sample;
        var noun = sample.Party == Party.Desk ? "client" : Noun(sample);
        var counts = sample switch
        {
            { Count: 0 } => "who gets a reply?",
            { Replied: 0 } or { Failed: 0 } => $"{DescribeCounts(sample, noun)}.",
            { Replied: 1 } => $"1 of {sample.Count} gets a reply.",
            _ => $"{sample.Replied} of {sample.Count} get a reply.",
        };
        var service = facts.IsCauseHidden ? "and opens a new one" : "so the Service chooses again";
        view = ConnectionDrawing.Add(AddDots(view, sample), facts, noun, _ => "trying a new connection") with
        {
            Headline = $"When they reconnect, {counts}",
            Explanation = $"A client now gives up a connection that does not answer, {service}.",
            Conclusion = sample.Count == 0 ? NoResult : DescribeTimeToReply(sample),
        };
        if (sample.Party != Party.Desk)
        {
            return view;
        }

        // At a desk, no presenter says this. A reader would otherwise copy the option's name to a library in which it means less.
        return view with
        {
            Explanation = $"{view.Explanation} That is how the shop came back.",
            Note = "ConnectTimeout also covers Redis' first reply. In ioredis, socketTimeout does that.",
        };
    }

    /// <returns>Null unless each sender has asked until it had a reply.</returns>
    public static string? DescribeTimeToReply(Sample sample) => sample switch
    {
        { TookMs: { } took, Failed: 0 } => $"It took {LatencyText.Format(took)} until all {sample.Count} had a reply.",
        { TookMs: { } took } => $"After {LatencyText.Format(took)}, {sample.Failed} of {sample.Count} still had no reply.",
        _ => null,
    };

    /// <summary>No sentence for a phone names the cause of the outage, which may be hidden.</summary>
    public static string DescribeOwn(ExperimentResult result) =>
        result.HasReply ? "The database replied." : $"No reply. You waited {result.Wait} for an error.";

    public static string DescribeOwnTimeout(ExperimentResult result, OwnResults own)
    {
        if (!result.HasReply && own.Find(ExperimentSlide.Defaults) is { } defaults)
        {
            return $"No reply. With the defaults, you waited {defaults.Wait}.";
        }
        return DescribeOwn(result);
    }

    public static string DescribeOwnConnection(ExperimentResult result, OwnResults _) =>
        $"Your connection gets {(result.HasReply ? "a" : "no")} reply. Does your neighbour's?";

    public static string DescribeOwnReconnect(ExperimentResult result, OwnResults own)
    {
        if (!result.HasReply)
        {
            return "No reply yet. Your client is trying a new connection.";
        }
        var hadFailed = own.Find(ExperimentSlide.OneConnection) is { HasReply: false };
        return DescribeOwn(result) + (hadFailed ? " Over your first connection, you got no reply." : "");
    }

    private static string DescribeWait(string client, Sample sample)
    {
        var who = sample.AreTestClients ? "a test client" : $"your {Noun(sample)}";
        return sample switch
        {
            { Count: 0 } => $"{client}, how long does {who} wait?",
            { Replied: 0 } => $"{client}, {who} waits {sample.Typical!.Wait} for an error.",
            _ => $"{client}, {DescribeCounts(sample, Noun(sample))}.",
        };
    }

    private static string DescribeCounts(Sample sample, string noun) => sample switch
    {
        { Count: 1, Failed: 0 } => $"the only {noun} gets a reply",
        { Count: 1 } => $"the only {noun} gets no reply",
        { Count: 2, Failed: 0 } => $"both {noun}s get a reply",
        { Failed: 0 } => $"all {sample.Count} {noun}s get a reply",
        { Replied: 0 } => $"none of the {sample.Count} {noun}s gets a reply",
        { Party: Party.Desk } => $"{sample.Failed} of your {sample.Count} {noun}s {(sample.Failed == 1 ? "gets" : "get")} no reply",
        { Failed: 1 } => $"1 of {sample.Count} {noun}s gets no reply",
        _ => $"{sample.Failed} of {sample.Count} {noun}s get no reply",
    };

    private static string DescribeFailures(ExperimentFacts facts)
    {
        var sample = facts.Sample;
        if (sample.Count == 0)
        {
            return NoResult;
        }
        if (sample.Replied > 0)
        {
            return $"{string.Join(", and ", CreateLegend(sample).Select(legend => legend.Text))}.";
        }

        var failures = sample.Count switch
        {
            1 => "the request fails",
            2 => "both requests fail",
            _ => $"all {sample.Count} requests fail",
        };
        return facts switch
        {
            { IsCauseHidden: false, Database: TestdbStatus.Silent } => $"The database is silent, so {failures}.",
            { IsCauseHidden: false, Database: TestdbStatus.Refused } => $"The database refuses connections, so {failures}.",
            _ => $"{Capitalize(failures)}.",
        };
    }

    private static ExperimentView AddDots(ExperimentView view, Sample sample) => view with
    {
        Dots = [.. sample.Results.Take(MaxDots).Select(result => result.Outcome)],
        Legend = [.. CreateLegend(sample)],
        Note = sample.Count > MaxDots ? $"The dots are {MaxDots} of the {sample.Count} phones." : view.Note,
    };

    private static IEnumerable<DotLegend> CreateLegend(Sample sample)
    {
        if (sample.FindMedian(ExperimentOutcome.Replied) is { } reply)
        {
            yield return new(reply.Outcome, $"{sample.Replied} {(sample.Replied == 1 ? "reply" : "replies")} after {reply.Wait}");
        }
        if (sample.FindMedian(ExperimentOutcome.Failed) is { } error)
        {
            yield return new(error.Outcome, $"{sample.Failed} {(sample.Failed == 1 ? "error" : "errors")} after {error.Wait}");
        }
    }

    private static WaitBar[] CreateBar(string label, ExperimentResult? median, bool isCurrent) =>
        median is null ? [] : [new(label, median.Outcome, median.WaitedMs, median.Wait, isCurrent)];

    private static string Noun(Sample sample) => sample.Party switch
    {
        Party.TestClients => "test client",
        Party.Desk => "request",
        _ => "phone",
    };

    private static string Capitalize(string clause) => char.ToUpperInvariant(clause[0]) + clause[1..];
}
