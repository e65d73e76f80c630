using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.TakeHome;
using DemoApp.Platform.Files;
using DemoApp.Tester.Clients;
using DemoApp.Tests.Platform.Html;
using Xunit;

namespace DemoApp.Tests.Features.TakeHome;

public sealed partial class TakeawaysDocumentTests
{
    private static readonly ReaderResults NoResults = new([], [], []);
    private static readonly ReaderResults Results = new(["Of pods."], ["A wait.", "Another."], ["Of <b>connections</b>."]);

    [Fact]
    public async Task Page_BeginsWithEachTakeawayAndItsResults_AndThenHasFiveThingsToDo()
    {
        var page = await RenderAsync(Results);

        Assert.Equal(
        [
            "1. Ready pods are not a working database.", "Of pods.",
            "2. Every call needs a short timeout.", "A wait. Another.",
            "3. A failover needs a second copy, and a client that reconnects.", "Of <b>connections</b>.",
            "On Monday", "Pause your Redis, and time one request", "Give your client short timeouts", "Handle the error",
            "With a second copy, let the client leave the dead one", "Rehearse it",
        ], page.QuerySelectorAll("h2, h3, .observed").Select(part => part.TextContent));
    }

    [Theory]
    [InlineData("No pod, no quorum, no database.", "Every call needs error handling.", "Another.")]
    [InlineData("Ready pods are not a working database.", "Every call needs a timeout.", "The replica has to exist before the outage.")]
    public void Ending_KeepsItsOwnTakeaways_AlsoThoseOfAnEarlierRelease(params string[] takeaways)
    {
        var ending = new Ending("a", default, default, Downtime: true, Recovery: true) { Takeaways = [.. takeaways] };

        var blocks = TakeawaysDocument.Create(ending, NoResults, link: null, isSecureContext: true);

        Assert.Equal(takeaways, blocks.OfType<Block.Takeaway>().Select(takeaway => takeaway.Text));
        Assert.Empty(blocks.OfType<Block.Observation>());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("https://example.com/")]
    public void Page_SaysWhereToGetDemoApp_AndNamesNothingThatItsReaderMayNotHaveSeen(string? link)
    {
        var text = TakeawaysText.Render(TakeawaysDocument.Create(null, NoResults, link, isSecureContext: true));

        Assert.Equal(link is null, text.Contains("ask the presenter", StringComparison.Ordinal));
        Assert.DoesNotMatch("(?i)talk|slide|polly|manual|docs/", text);
    }

    [Theory]
    [InlineData("ioredis", "ioredis")]
    [InlineData("node-redis", "node-redis")]
    [InlineData("redis-py", "redis-py")]
    [InlineData("any other", null)]
    public async Task Fold_OfAClient_HasTheSettingsThatTheTestAdvises(string title, string? reported)
    {
        var library = ClientLibrary.Find(reported);

        var page = await RenderAsync(NoResults);

        var fold = page.QuerySelectorAll("details:not([open])").Single(details => details.FirstElementChild!.TextContent == title);
        // One setting may hold another's options among its own.
        var options = $"{library.Timeout},{library.Reconnect},{library.DeadConnections}"
            .Split([',', '{', '}'], StringSplitOptions.TrimEntries);
        Assert.All(options, option => Assert.Contains(option, fold.TextContent, StringComparison.Ordinal));
    }

    [Fact]
    public async Task SavedFile_HasWhatThePageShows_AndWhatItFolds()
    {
        const string link = "https://example.com/talk?a=1&b=<2>";

        var page = await RenderAsync(Results, link);

        var saved = ReadDownload(page, TakeawaysText.FileName);
        var shown = page.QuerySelectorAll("h1, h2, h3, summary, pre, p:not(.actions, .actions + p)").Select(part => part.TextContent);
        Assert.Equal(SplitWords(string.Join('\n', shown)), SplitWords(TextMarkup().Replace(saved, "")));
        Assert.Contains(Read("examples/takeaway/takeaway.cs"), saved, StringComparison.Ordinal);
        Assert.Contains(Read("examples/takeaway/takeaway.cs"), page.QuerySelectorAll("details pre").Select(code => code.TextContent));
        Assert.EndsWith($"{link}\n", saved, StringComparison.Ordinal);
        Assert.NotNull(page.QuerySelector(".qr-code svg"));
    }

    [Theory]
    [InlineData(true, "takeaway.cs")]
    [InlineData(false, "takeaway.cs.txt")]
    public async Task Link_SavesTheProgramByItself_AsTextWhereABrowserWouldBlockIt(bool isSecureContext, string fileName)
    {
        var page = await RenderAsync(NoResults, link: null, isSecureContext);

        Assert.Equal(Read("examples/takeaway/takeaway.cs"), ReadDownload(page, fileName));
        Assert.Equal(!isSecureContext, page.Body!.TextContent.Contains("rename it to takeaway.cs", StringComparison.Ordinal));
    }

    [Fact]
    public void Program_SetsThePagesOptions_WithTheSameReasons()
    {
        // The program connects through its group, and not as the page's last lines do.
        var options = ShownCode.ReadRegion("options").Select(line => line.Text).ToArray();
        var last = Array.FindLastIndex(options, line => line.StartsWith("options.", StringComparison.Ordinal));

        var expected = string.Concat(options[..(last + 1)].Select(line => $"    {line}\n"));

        Assert.Contains("ConnectTimeout", expected, StringComparison.Ordinal);
        Assert.Contains(expected, Read("examples/takeaway/takeaway.cs"), StringComparison.Ordinal);
    }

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

    private static async Task<IDocument> RenderAsync(ReaderResults results, string? link = null, bool isSecureContext = true)
    {
        var blocks = TakeawaysDocument.Create(null, results, link, isSecureContext);
        return new HtmlParser().ParseDocument(await Templates.RenderAsync(TakeawaysPage.Create(new() { Blocks = blocks })));
    }

    private static string ReadDownload(IDocument page, string fileName) =>
        WebUtility.UrlDecode(page.QuerySelector($"a[download='{fileName}']")!.GetAttribute("href")!.Split(',', 2)[1]);

    private static string[] SplitWords(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    private static string Read(string path) =>
        File.ReadAllText(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), path)).ReplaceLineEndings("\n");

    [GeneratedRegex("^(\uFEFF|> |### |\\[ ] |```$|=+$|-+$)", RegexOptions.Multiline)]
    private static partial Regex TextMarkup();

    [GeneratedRegex("#:package (?<name>[^@]+)@(?<version>.+)")]
    private static partial Regex Package();
}
