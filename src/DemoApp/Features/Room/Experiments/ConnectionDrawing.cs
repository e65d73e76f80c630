using DemoApp.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Sorts a slide's results by where their connections lead. It is pure.</summary>
internal static class ConnectionDrawing
{
    /// <summary>With more dots than this, the back row cannot tell a circle from a diamond.</summary>
    private const int MaxDots = 320;

    /// <param name="noun">What a dot stands for, such as "phone".</param>
    /// <param name="describeStuck">Words the typical result of those without a reply.</param>
    public static ExperimentView Add(ExperimentView view, ExperimentFacts facts, string noun, Func<ExperimentResult, string> describeStuck)
    {
        // The drawing would give the cause away.
        if (facts.IsCauseHidden)
        {
            return view;
        }

        var sample = facts.Sample;
        var perDot = Math.Max(1, DivideUp(sample.Count, MaxDots));
        var stuck = CreateGroup(ExperimentOutcome.Failed, sample.Failed, describeStuck);
        var served = CreateGroup(ExperimentOutcome.Replied, sample.Replied, typical => $"a reply in {typical.Wait}");
        var drawing = new ConnectionsView(TestdbRoute.Federated, stuck, served, Silent: null, Serving: null);
        if (facts.Databases is { } databases)
        {
            drawing = drawing with
            {
                Silent = new(databases.Silent, Count(sample.Failed, "hung request", "hung requests")),
                Serving = new(databases.Serving, Count(sample.Replied, "reply", "replies")),
            };
        }

        var scale = perDot > 1 ? $"One dot stands for up to {perDot} phones." : null;
        return view with { Connections = drawing, Note = sample.AreTestClients ? view.Note : scale };

        PhoneGroup? CreateGroup(ExperimentOutcome outcome, int count, Func<ExperimentResult, string> describe)
        {
            if (sample.FindMedian(outcome) is not { } typical)
            {
                return null;
            }
            // The dots are rounded up, so that one failure among thousands still has its own.
            var dots = Enumerable.Repeat(outcome, DivideUp(count, perDot));
            return new(count, [.. dots], $"{Count(count, noun, $"{noun}s")}: {describe(typical)}");
        }
    }

    private static int DivideUp(int count, int divisor) => (count + divisor - 1) / divisor;

    private static string Count(int count, string singular, string plural) => $"{count} {(count == 1 ? singular : plural)}";
}
