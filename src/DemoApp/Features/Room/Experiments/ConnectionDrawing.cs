using DemoApp.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Sorts a slide's results by where their connections lead. It is pure.</summary>
internal static class ConnectionDrawing
{
    /// <summary>With more dots than this, the back row cannot tell a circle from a diamond.</summary>
    private const int MaxDots = 320;

    /// <summary>The hedging client's delay is 200 ms, and a timer can be one tick of 16 ms early.</summary>
    private const double MinHedgedWaitMs = 184;

    public static ExperimentView AddOneConnection(ExperimentView view, ExperimentFacts facts) =>
        Add(view, facts, isStuck: result => !result.HasReply, stuckRequest: "hung request");

    public static ExperimentView AddHedging(ExperimentView view, ExperimentFacts facts) =>
        Add(view, facts, IsStuckWithHedging, stuckRequest: "first attempt");

    /// <summary>A reply after the delay is a later attempt's, unless the phone's own connection serves and the machine was slow.</summary>
    private static bool IsStuckWithHedging(ExperimentResult result) =>
        !result.HasReply || result is { WaitedMs: >= MinHedgedWaitMs, WasServedAlone: false };

    private static ExperimentView Add(ExperimentView view, ExperimentFacts facts, Func<ExperimentResult, bool> isStuck, string stuckRequest)
    {
        // The drawing would give the cause away.
        if (facts.IsCauseHidden)
        {
            return view;
        }

        var sample = facts.Sample;
        var stuck = new Sample([.. sample.Results.Where(isStuck)], sample.Party);
        var served = new Sample([.. sample.Results.Where(result => !isStuck(result))], sample.Party);
        var perDot = Math.Max(1, DivideUp(sample.Count, MaxDots));
        var hedging = stuck.Replied > 0 ? "after 0.2 s, another connection" : null;
        var drawing = new ConnectionsView(
            TestdbRoute.Federated, CreateGroup(stuck, perDot), CreateGroup(served, perDot), hedging, Silent: null, Serving: null);
        if (facts.Databases is { } databases)
        {
            drawing = drawing with
            {
                Silent = new(databases.Silent, Count(stuck.Count, stuckRequest, $"{stuckRequest}s")),
                Serving = new(databases.Serving, Count(sample.Replied, "reply", "replies")),
            };
        }

        var scale = perDot > 1 ? $"One dot stands for up to {perDot} phones." : null;
        return view with { Connections = drawing, Note = sample.AreTestClients ? view.Note : scale };
    }

    /// <summary>Each outcome is rounded up, so that one failure among thousands still has its dot.</summary>
    private static PhoneGroup? CreateGroup(Sample group, int perDot)
    {
        ImmutableArray<ExperimentOutcome> dots =
        [
            .. Enumerable.Repeat(ExperimentOutcome.Replied, DivideUp(group.Replied, perDot)),
            .. Enumerable.Repeat(ExperimentOutcome.Failed, DivideUp(group.Failed, perDot)),
        ];
        var texts = ExperimentWords.CreateLegend(group).Select(legend => legend.Text);
        return dots.IsEmpty ? null : new(group.Count, dots, string.Join(", ", texts));
    }

    private static int DivideUp(int count, int divisor) => (count + divisor - 1) / divisor;

    private static string Count(int count, string singular, string plural) => $"{count} {(count == 1 ? singular : plural)}";
}
