using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.TakeHome;
using DemoApp.Platform.Files;
using DemoApp.Tests.Platform.Html;
using Xunit;

namespace DemoApp.Tests.Features.TakeHome;

public sealed partial class TakeawaysDocumentTests
{
    private static readonly Prediction Pods = new(Question.Pods.Id, PredictionState.Decided, default) { Result = "The shop timed out." };

    [Fact]
    public void Attendee_WhoTookPart_GetsTheQuestions_TheirAnswersAndTheirWaits()
    {
        var results = OwnResults.None
            .With(ExperimentSlide.Defaults, new(ExperimentOutcome.Failed, 5500))
            .With(ExperimentSlide.Timeout, new(ExperimentOutcome.Failed, 1100))
            .With(ExperimentSlide.Hedging, new(ExperimentOutcome.Replied, 210));
        var connections = Pods with { Id = Question.Connections.Id, Result = "Some got a reply." };

        var blocks = TakeawaysDocument.Create(null, [new(Pods, Question.Pods.Answers[1]), new(connections, Own: null)], results, null);

        Assert.Equal(
        [
            $"The question was “{Question.Pods.Text}” You predicted “is refused”. The shop timed out.",
            "With the library's defaults, you waited 5.5 s for an error.",
            "With a timeout, you waited 1.1 s for an error.",
            $"The question was “{Question.Connections.Text}” Some got a reply.",
            "With hedging, you got a reply after 210 ms.",
        ], blocks.OfType<Block.Observation>().Select(observation => observation.Text));
    }

    [Fact]
    public void Visitor_AfterAnOutageWithoutQuestions_GetsItsTakeaways_AndNoObservations()
    {
        var ending = new Ending("a", default, default, Downtime: true, Recovery: true) { Takeaways = Takeaways.Of(incident: null) };

        var blocks = TakeawaysDocument.Create(ending, [], OwnResults.None, link: null);

        Assert.Equal(
        [
            "With one Redis, set the client's timeouts", "1. No pod, no quorum, no database.", "2. Every call needs error handling.",
            "3. The replica has to exist before the outage.", "A complete program",
        ], blocks.OfType<Block.Heading>().Select(heading => heading.Text));
        Assert.Empty(blocks.OfType<Block.Observation>());
        Assert.DoesNotMatch("(?i)demoapp|manual|materials|docs/", TakeawaysText.Render(blocks));
    }

    [Fact]
    public async Task SavedFile_HasWhatThePageShows()
    {
        const string link = "https://example.com/talk?a=1&b=<2>";
        var blocks = TakeawaysDocument.Create(null, [new(Pods, Question.Pods.Answers[0])], OwnResults.None, link);

        var html = await Templates.RenderAsync(TakeawaysPage.Create(new() { Blocks = blocks }));

        var page = new HtmlParser().ParseDocument(html);
        var saved = WebUtility.UrlDecode(page.QuerySelector("a[download$='.txt']")!.GetAttribute("href")!.Split(',', 2)[1]);
        var shown = page.QuerySelectorAll("main > :is(h1, h2, pre, p):not(.actions, .actions + p)").Select(part => part.TextContent);
        Assert.Equal(SplitWords(string.Join('\n', shown)), SplitWords(TextMarkup().Replace(saved, "")));
        Assert.Contains(Read("examples/takeaway/takeaway.cs"), saved, StringComparison.Ordinal);
        Assert.Contains(Read("examples/takeaway/takeaway.cs"), shown);
        Assert.EndsWith($"{link}\n", saved, StringComparison.Ordinal);
        Assert.NotNull(page.QuerySelector(".qr-code svg"));
    }

    [Theory]
    [InlineData("docs/aspnet-core.md")]
    [InlineData("docs/speaker-notes.md")]
    public void Page_SaysWhenToUsePolly_InTheSameWords(string page) =>
        Assert.Contains(TakeawaysDocument.WhenToUsePolly, string.Join(' ', SplitWords(Read(page))), StringComparison.Ordinal);

    [Fact]
    public void Options_AreThoseOfTheManual()
    {
        var options = ShownCode.ReadRegion("options").Where(line => line.Text.StartsWith("options.", StringComparison.Ordinal));

        Assert.All(options, line => Assert.Contains(line.Text, Read("docs/aspnet-core.md"), StringComparison.Ordinal), throwIfEmpty: true);
    }

    [Theory]
    [InlineData("examples/takeaway/takeaway.cs")]
    [InlineData("examples/failover/LagAware.cs")]
    public void Program_NamesTheVersionsThatDemoAppUses(string program) => Assert.All(
        Package().Matches(Read(program)),
        package => Assert.Contains(
            $"| {package.Groups["name"]} | {package.Groups["version"]} |", Read("supply/licences.md"), StringComparison.Ordinal),
        throwIfEmpty: true);

    private static string[] SplitWords(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    private static string Read(string path) =>
        File.ReadAllText(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), path)).ReplaceLineEndings("\n");

    [GeneratedRegex("^(\uFEFF|> |```$|=+$|-+$)", RegexOptions.Multiline)]
    private static partial Regex TextMarkup();

    [GeneratedRegex("#:package (?<name>[^@]+)@(?<version>.+)")]
    private static partial Regex Package();
}
