using DemoApp.Features.Room.Questions;
using DemoApp.Platform;

namespace DemoApp.Features.Board;

/// <summary>What the class has predicted and measured, over all teams. A lab that has gone still counts.</summary>
/// <param name="Tallies">One for each question, also before any lab has asked it.</param>
internal sealed record ClassDebrief(IReadOnlyList<Tally> Tallies, ClassWaits Waits)
{
    public static ClassDebrief From(IReadOnlyList<BoardRow> teams)
    {
        var tallies = Question.InOrder.Select(question => Tally.From(question, [.. FindAskings(question)]));
        return new([.. tallies], ClassWaits.From([.. teams.Select(team => team.Waits).OfType<LabWaits>()]));

        IEnumerable<LabPrediction> FindAskings(Question question) =>
            teams.Select(team => team.Counted?.Predictions.FirstOrDefault(asked => asked.Id == question.Id)).OfType<LabPrediction>();
    }
}

/// <summary>One question. Its words are the board's own, so no lab decides what the projector says.</summary>
internal sealed record Tally(string Id, string Text, IReadOnlyList<TallyAnswer> Answers)
{
    /// <summary>In how many labs the outage has decided it.</summary>
    public int Decided => Answers.Sum(answer => answer.Observed);

    public string Summary => (Answers.Sum(answer => answer.Count), Decided) switch
    {
        (0, 0) => "No team has got this far yet.",
        (var count, 0) => $"{CountPredictions(count)}. No lab has shown the answer.",
        var (count, _) => $"{CountPredictions(count)}. The tick marks what happened.",
    };

    public static Tally From(Question question, IReadOnlyList<LabPrediction> askings)
    {
        var answers =
            from answer in question.Answers
            let count = askings.Sum(asked => asked.Counts?.GetValueOrDefault(answer.Id) ?? 0)
            select new TallyAnswer(answer.Id, answer.Text, count, askings.Count(asked => asked.Observed == answer.Id));
        return new(question.Id, question.Text, [.. answers]);
    }

    private static string CountPredictions(int count) => count == 1 ? "1 prediction" : $"{count} predictions";
}

/// <param name="Count">How many browsers chose it.</param>
/// <param name="Observed">In how many labs it happened.</param>
internal sealed record TallyAnswer(string Id, string Text, int Count, int Observed);

/// <param name="Reports">How many teams' reports have the times.</param>
/// <param name="Clients">Empty until one has.</param>
internal sealed record ClassWaits(int Reports, IReadOnlyList<ClassWait> Clients)
{
    public string Summary => Reports switch
    {
        0 => "The times come from the report of a repaired outage.",
        1 => "Medians of 1 team's report. The shop has a short timeout and a circuit breaker.",
        _ => $"Medians of {Reports} teams' reports. The shop has a short timeout and a circuit breaker.",
    };

    public static ClassWaits From(IReadOnlyList<LabWaits> reports)
    {
        if (reports.Count == 0)
        {
            return new(0, []);
        }

        var defaults = new ClassWait("defaults", "a default client", Median(reports.Select(report => report.Defaults.P50Ms)));
        var shop = new ClassWait("shop", "the shop's client", Median(reports.Select(report => report.Shop.P50Ms)));
        return new(reports.Count, [defaults, shop]);
    }

    private static double Median(IEnumerable<double> values) => Percentiles.Median<double>([.. values.Order()]);
}

/// <param name="Milliseconds">The median of the teams' medians.</param>
internal sealed record ClassWait(string Id, string Text, double Milliseconds)
{
    public string Wait => LatencyText.Format(Milliseconds);
}
