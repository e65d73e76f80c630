using System.Text.Json;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;
using DemoApp.Redis;

namespace DemoApp.Features.Room;

/// <summary>One row of the table of slides. README.md shows how to add one.</summary>
/// <param name="Id">Its name in the API. A story stores it as a string, so that one with a later release's slides stays readable.</param>
/// <param name="Name">Completes "Press forward to show".</param>
/// <param name="Before">The act that it comes before.</param>
internal closed record Slide(string Id, string Name, Act Before)
{
    /// <summary>The slides, in the order in which a talk offers them.</summary>
    public static ImmutableArray<Slide> All { get; } =
    [
        new QuestionSlide("ask-pods", "the first question", Act.Break, Question.Pods),
        new ResultSlide("result-pods", "the first result", Act.Federate, Question.Pods),
        new ExperimentSlide("defaults", "the library's defaults", Act.Federate, "A test call with the library's defaults")
        {
            When = IsDatabaseDown,
            Connections = ConnectionKind.Defaults,
            Client = ExperimentClients.ReadAsync,
            StageWords = ExperimentWords.DescribeDefaults,
            Desk = new("Try a plain client", "How long does a plain Redis client wait?"),
        },
        new ExperimentSlide("timeout", "the timeout", Act.Federate, "A test call with a short timeout")
        {
            When = IsDatabaseDown,
            Connections = ConnectionKind.ShortTimeout,
            Client = ExperimentClients.ReadAsync,
            StageWords = ExperimentWords.DescribeTimeout,
            PhoneWords = ExperimentWords.DescribeOwnTimeout,
            Desk = new("Shorten the timeout", "Now shorten that wait, with two lines of C#."),
        },
        new QuestionSlide("ask-connections", "the second question", Act.Federate, Question.Connections),
        new ExperimentSlide("one-connection", "the kept connections", Act.Repair, "A test call over your one connection")
        {
            When = HasFederatedBoth,
            Connections = ConnectionKind.Kept,
            Client = ExperimentClients.ReadWithinOneSecondAsync,
            StageWords = ExperimentWords.DescribeOneConnection,
            PhoneWords = ExperimentWords.DescribeOwnConnection,
            Desk = new("Open ten connections", "Does every connection to it get a reply?", DeskStep.MaxRequests),
        },
        new ResultSlide("result-connections", "the second result", Act.Repair, Question.Connections),
        new ExperimentSlide("reconnect", "the clients that reconnect", Act.Repair, "A test call with a client that reconnects")
        {
            When = HasFederatedBoth,
            Connections = ConnectionKind.Reconnecting,
            Client = ExperimentClients.ReadAsync,
            StageWords = ExperimentWords.DescribeReconnect,
            PhoneWords = ExperimentWords.DescribeOwnReconnect,
            Desk = new("Let them reconnect", "Two more lines help the stuck clients.", DeskStep.MaxRequests)
            {
                RepeatsFor = TimeSpan.FromSeconds(15),
            },
        },
    ];

    /// <summary>The table as the console's and the stage's pages carry it, for wwwroot/js/shared/slides/table.js.</summary>
    public static string Json { get; } = JsonSerializer.Serialize(All.ToDictionary(
        slide => slide.Id,
        slide => new { name = slide.Name, asks = (slide as QuestionSlide)?.Question.Id, resultOf = (slide as ResultSlide)?.Question.Id }));

    public static Slide? Find(string? id) => All.FirstOrDefault(slide => slide.Id == id);

    /// <returns>The question that the slide asks, or whose result it has. Null for any other slide.</returns>
    public static Question? FindQuestion(string? id) => Find(id) switch
    {
        QuestionSlide slide => slide.Question,
        ResultSlide slide => slide.Question,
        _ => null,
    };

    /// <summary>Whether the slide is true of what has been observed.</summary>
    /// <param name="seen">The ids of the slides that were shown in this outage.</param>
    public abstract bool Fits(PredictionFacts facts, ImmutableArray<Prediction> asked, ImmutableArray<string> seen);

    /// <summary>The library replaces a refused connection at once, so the slides about connections need a database that accepts.</summary>
    public static bool AcceptsConnections(TestdbStatus database) => database is TestdbStatus.Silent or TestdbStatus.Serving;

    private static bool IsDatabaseDown(PredictionFacts facts) => !facts.Cluster.Facts.IsDatabaseServing;

    private static bool HasFederatedBoth(PredictionFacts facts) =>
        facts is { Cluster.Facts.Route: TestdbRoute.Federated, HasFederatedBoth: true, Endpoints.Length: > 1 }
        && AcceptsConnections(facts.Cluster.Facts.Database);
}

/// <summary>Asks a question, for as long as that is open.</summary>
internal sealed record QuestionSlide(string Id, string Name, Act Before, Question Question) : Slide(Id, Name, Before)
{
    public override bool Fits(PredictionFacts facts, ImmutableArray<Prediction> asked, ImmutableArray<string> seen) =>
        Question.FindIn(asked) is { State: PredictionState.Open };
}

/// <summary>Gives the result of a question that somebody has seen or answered.</summary>
internal sealed record ResultSlide(string Id, string Name, Act Before, Question Question) : Slide(Id, Name, Before)
{
    public override bool Fits(PredictionFacts facts, ImmutableArray<Prediction> asked, ImmutableArray<string> seen)
    {
        var wasSeen = seen.Any(id => Find(id) is QuestionSlide slide && slide.Question == Question);
        // The outage decides a closed question a moment after the wait begins. A quick press must not skip its result.
        return Question.FindIn(asked) is { State: PredictionState.Closed or PredictionState.Decided } prediction
            && (wasSeen || prediction.Answered > 0);
    }
}

/// <summary>Lets the room's phones send requests through a simpler client than the shop's.</summary>
/// <param name="Title">What a phone shows above its stopwatch.</param>
internal sealed record ExperimentSlide(string Id, string Name, Act Before, string Title) : Slide(Id, Name, Before)
{
    // Other slides' words and the page to take home refer to these rows.
    public static ExperimentSlide Defaults => Find("defaults")!;

    public static ExperimentSlide Timeout => Find("timeout")!;

    public static ExperimentSlide OneConnection => Find("one-connection")!;

    public static ExperimentSlide Reconnect => Find("reconnect")!;

    public static IEnumerable<ExperimentSlide> InOrder => All.OfType<ExperimentSlide>();

    public required Func<PredictionFacts, bool> When { get; init; }

    public required ConnectionKind Connections { get; init; }

    public string Service => ConnectionSet.FindService(Connections);

    public required ExperimentClient Client { get; init; }

    /// <summary>Fills in the view, which has the counts and the code already.</summary>
    public required Func<ExperimentView, ExperimentFacts, ExperimentView> StageWords { get; init; }

    /// <summary>The sentence below an attendee's stopwatch. It may compare their result with those on other slides.</summary>
    public Func<ExperimentResult, OwnResults, string> PhoneWords { get; init; } = (result, _) => ExperimentWords.DescribeOwn(result);

    /// <summary>Null for a slide that only a talk shows.</summary>
    public DeskStep? Desk { get; init; }

    /// <summary>The C# of this slide's client. The comments are for the page to take home.</summary>
    public ImmutableArray<CodeLine> Code =>
        ShownCode.ReadRegion(Id).RemoveAll(line => line.Text.StartsWith("//", StringComparison.Ordinal));

    public static new ExperimentSlide? Find(string? id) => Slide.Find(id) as ExperimentSlide;

    public override bool Fits(PredictionFacts facts, ImmutableArray<Prediction> asked, ImmutableArray<string> seen) => When(facts);
}
