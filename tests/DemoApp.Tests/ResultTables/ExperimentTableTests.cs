using System.Globalization;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using DemoApp.Redis;
using Xunit;

namespace DemoApp.Tests.ResultTables;

/// <summary>The head of each table explains the words of its rows.</summary>
public sealed class ExperimentTableTests
{
    [Fact]
    public void Stage_ForEachOutcome_SaysWhatTheTableSays() => Table.Check("experiment-stage.txt", DescribeStage);

    [Fact]
    public void Phone_ForEachOutcome_SaysWhatTheTableSays() => Table.Check("experiment-phone.txt", DescribePhone);

    private static Field[] DescribeStage(string row)
    {
        var words = row.Split(' ');
        var facts = new ExperimentFacts(new(ExperimentSlide.Find(words[0])!, "a"), ReadSample(words, prefix: ""))
        {
            Defaults = ReadSample(words, prefix: "before."),
            Breaker = words.Contains("breaker") ? new(Requests: 20, Served: 0, P50Ms: 0.2) : null,
            Database = words.Select(word => Enum.TryParse<TestdbStatus>(word, out var status) ? status : (TestdbStatus?)null).Max(),
            Databases = words.Contains("probed") ? new(Silent: "a", Serving: "b") : null,
            IsCauseHidden = words.Contains("hidden"),
        };

        var view = ExperimentWords.Describe(facts);
        return
        [
            new("counts", $"{view.Replied} replied, {view.Failed} failed"),
            Field.Lines("headline", view.Headline),
            Field.Lines("explanation", view.Explanation),
            Field.Lines(view.ShowsCode ? "code" : "code, not shown", view.Code.Select(line => $"{(line.IsNew ? '+' : '|')} {line.Text}")),
            Field.Lines("bars", view.Bars.Select(DescribeBar)),
            Field.List("dots", view.Dots.CountBy(dot => dot).Select(alike => $"{alike.Value} {alike.Key}")),
            Field.List("legend", view.Legend.Select(legend => legend.Text)),
            Field.Lines("drawing", view.Connections is { } drawing ? DescribeDrawing(drawing) : []),
            Field.Lines("conclusion", view.Conclusion),
            Field.Lines("note", view.Note),
        ];
    }

    private static string?[] DescribeDrawing(ConnectionsView drawing) =>
    [
        DescribeGroup("stuck", drawing.Stuck), DescribeGroup("served", drawing.Served), $"Service {drawing.Service}",
        drawing.Silent is { } silent ? $"silent {silent.Cluster}: {silent.Text}" : null,
        drawing.Serving is { } serving ? $"serving {serving.Cluster}: {serving.Text}" : null,
    ];

    private static string? DescribeGroup(string name, PhoneGroup? group)
    {
        var dots = group?.Dots.CountBy(dot => dot).Select(alike => $"{alike.Value} {alike.Key}");
        return group is null ? null : $"{group.Count} {name}: {group.Text} (dots: {Field.Join(dots!)})";
    }

    private static string DescribeBar(WaitBar bar) => Field.Join(bar.Label, $"{bar.Outcome}", bar.Wait, Field.If(bar.IsCurrent, "current"));

    private static Field[] DescribePhone(string row)
    {
        var requests = row.Split(", ").Select(request => request.Split(' '))
            .Select(words => (Slide: ExperimentSlide.Find(words[0])!, Result: ReadResults(words[1]).Single())).ToArray();
        var own = requests.Aggregate(OwnResults.None, (known, request) => known.With(request.Slide, request.Result));

        var reply = own.Describe(requests[^1].Slide)!;
        return [new("title", reply.Title), new("result", $"{reply.Outcome}, {reply.Wait}"), new("sentence", reply.Sentence)];
    }

    private static Sample ReadSample(string[] words, string prefix)
    {
        var own = words.Where(word => word.StartsWith(prefix, StringComparison.Ordinal)).Select(word => word[prefix.Length..]).ToArray();
        var party = words.Contains("desk") ? Party.Desk : Party.Phones;
        return new([.. own.SelectMany(ReadResults)], own.Contains("tests") ? Party.TestClients : party)
        {
            TookMs = own.Where(word => word.StartsWith("took=", StringComparison.Ordinal))
                .Max(word => (double?)double.Parse(word["took=".Length..], CultureInfo.InvariantCulture)),
        };
    }

    private static IEnumerable<ExperimentResult> ReadResults(string word)
    {
        if (word.Split('=', '@') is not [("replied" or "failed") and var outcome, var count, var waitedMs])
        {
            return [];
        }

        var result = new ExperimentResult(
            Enum.Parse<ExperimentOutcome>(outcome, ignoreCase: true), double.Parse(waitedMs, CultureInfo.InvariantCulture));
        return Enumerable.Repeat(result, int.Parse(count, CultureInfo.InvariantCulture));
    }
}
