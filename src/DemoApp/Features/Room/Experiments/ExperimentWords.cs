using DemoApp.Features.Strategies;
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
        var aboutBreaker = breaker is null ? "" : " The shop's circuit breaker knows of the failure, and does not even try.";
        return view with
        {
            Headline = DescribeWait("With a timeout", sample),
            Bars =
            [
                .. CreateBar(label, before.Typical, isCurrent: false),
                .. CreateBar("with a timeout", sample.Typical, isCurrent: true),
                .. CreateBar("the shop's breaker", breaker, isCurrent: false),
            ],
            Conclusion = DescribeFailures(facts) + (isSooner ? sooner : "") + aboutBreaker,
        };
    }

    public static ExperimentView DescribeOneConnection(ExperimentView view, ExperimentFacts facts)
    {
        var sample = facts.Sample;
        var service = facts.IsCauseHidden ? "" : "The Service chooses a database once for each connection. ";
        var neighbour = sample is { Party: Party.Phones, Replied: > 0, Failed: > 0 } ? " Look at your neighbour's." : "";
        var (counted, keeper) = sample.Party == Party.Desk ? ("connection", "plain client") : (Noun(sample), Noun(sample));
        return ConnectionDrawing.AddOneConnection(AddDots(view, sample), facts) with
        {
            ShowsCode = false,
            Headline = sample.Count == 0 ? "Over one connection, who gets a reply?" : $"{Capitalize(DescribeCounts(sample, counted))}.",
            Explanation = $"{service}Unlike the shop, each {keeper} keeps its one connection.{neighbour}",
            Conclusion = sample.Count == 0 ? NoResult : null,
        };
    }

    public static ExperimentView DescribeHedging(ExperimentView view, ExperimentFacts facts)
    {
        view = ConnectionDrawing.AddHedging(AddDots(view, facts.Sample), facts);
        var counts = DescribeCounts(facts.Sample, Noun(facts.Sample));
        return view with
        {
            Headline = facts.Sample.Count == 0 ? "With hedging, who gets a reply?" : $"With hedging, {counts}.",
            // The drawing says this beside its second line, and needs the room.
            Explanation = view.Connections is null ? "After 0.2 s without a reply, the request also goes over the next connection." : null,
            Conclusion = facts switch
            {
                { Sample.Count: 0 } => NoResult,
                { Sample.Failed: > 0 } => "Hedging only helps if one of its connections gets a reply in time.",
                { IsCauseHidden: true } => "The shop's own client hedges too.",
                // At a desk, no presenter draws the conclusion.
                { Sample.Party: Party.Desk } when view.Connections?.Stuck is not null =>
                    "A failover alone is not enough, so the shop hedges too. Hedge only what may run twice.",
                _ => "The shop's own client hedges too, and so survives a silent database.",
            },
        };
    }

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

    public static string DescribeOwnHedging(ExperimentResult result, OwnResults own)
    {
        if (!result.HasReply)
        {
            return "No reply, over any of the connections that were tried.";
        }
        var hadFailed = own.Find(ExperimentSlide.OneConnection) is { HasReply: false };
        return DescribeOwn(result) + (hadFailed ? " Over your one connection alone, you got no reply." : "");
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

    public static IEnumerable<DotLegend> CreateLegend(Sample sample)
    {
        // Half of the replies come at once even with hedging, so their median would hide what the others have waited.
        if (sample.Results.Where(result => result.Outcome == ExperimentOutcome.Replied).MaxBy(result => result.WaitedMs) is { } slowest)
        {
            yield return new(slowest.Outcome, $"{sample.Replied} {(sample.Replied == 1 ? "reply" : "replies")} within {slowest.Wait}");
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
