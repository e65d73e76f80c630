using System.Net;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Phones;
using DemoApp.Features.Room.Questions;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Platform.Html;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Features.Room.Phones;

public sealed class RoomCardTests : IAsyncLifetime
{
    private const string Path = "/room-card?site=site-a";

    private static readonly Prediction Open = new(Question.Pods.Id, PredictionState.Open, new(2030, 5, 6, 12, 0, 0, TimeSpan.Zero));
    private static readonly Prediction Closed = Open with { State = PredictionState.Closed };

    private IShopDatabase redis = null!;
    private ShopHost host = null!;

    private RoomPredictions Predictions => host.Services.GetRequiredService<RoomPredictions>();

    private ExperimentRunner Experiment => host.Services.GetRequiredService<ExperimentRunner>();

    public async ValueTask InitializeAsync()
    {
        redis = await TestdbServer.StartAsync();
        host = await ShopHost.StartAsync(redis.Port);
        host.Cookies.Add(host.Client.BaseAddress!, new Cookie("cart", $"{1:x32}"));
    }

    public async ValueTask DisposeAsync()
    {
        await host.DisposeAsync();
        await redis.DisposeAsync();
    }

    [Fact]
    public async Task Card_ThroughATalk_HasItsTexts()
    {
        List<string> texts = [];
        await ReadAsync("no slide");
        Predictions.ShowTalk([Open], Question.Pods);
        await ReadAsync("the question");
        await AnswerAsync("works");
        Predictions.ShowTalk([Closed], Question.Pods);
        await ReadAsync("it has closed");
        var decided = Open with { State = PredictionState.Decided, Result = "The shop timed out.", Counts = [new(Question.Works, 3)] };
        Predictions.ShowTalk([decided], Question.Pods);
        await ReadAsync("its result");
        Predictions.ShowTalk([decided]);
        await ShowAsync(ExperimentSlide.Timeout);
        await ReadAsync("before the first request");
        host.Cookies.Add(host.Client.BaseAddress!, new Cookie("experiment", "talk~f5503.2~f1101.0~~"));
        await ReadAsync("after it");
        await Experiment.SwitchTo(null);
        host.HasTakeaways = true;
        await ReadAsync("the closing screen");

        Approved.Check("Screens/room-card.txt", string.Concat(texts));

        async Task ReadAsync(string moment) =>
            texts.Add(PageOutline.FromHtml($"<title>{moment}</title>{(await host.GetAsync(Path)).Body}"));
    }

    [Fact]
    public async Task Card_WhenTheReplyToAChangedAnswerWasLost_ShowsTheCountedAnswer()
    {
        Predictions.ShowTalk([Open], Question.Pods);
        await AnswerAsync("works");
        var first = host.Cookies.GetAllCookies()["answer"]!.Value;
        await AnswerAsync("refused");
        host.Cookies.GetAllCookies()["answer"]!.Value = first;

        Assert.Contains("""value="refused" aria-pressed="true">""", (await host.GetAsync(Path)).Body, StringComparison.Ordinal);
        Predictions.ShowTalk([Closed], Question.Pods);
        Assert.Contains("You predicted: <b>gets connection refused</b>", (await host.GetAsync(Path)).Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Answers_AfterARestart_AreBothKnown_AlsoOneWhoseReplyWasLost()
    {
        var second = new Prediction(Question.Connections.Id, PredictionState.Open, Open.OpenedAt.AddMinutes(1));
        Predictions.ShowTalk([Open], Question.Pods);
        await AnswerAsync("refused");
        host.Cookies.GetAllCookies()["answer"]!.Value = "<edited>";
        Predictions.ShowTalk([Closed, second], Question.Pods);
        await host.GetAsync(Path);
        (await host.PostAsync("/api/v1/predictions/connections", ("answer", "none"), ("site", "site-a"))).Dispose();

        await using var restarted = await ShopHost.StartAsync(redis.Port);
        restarted.Cookies = host.Cookies;

        Assert.Contains("You predicted: <b>gets connection refused</b>", await ReadResultAsync(Question.Pods), StringComparison.Ordinal);
        Assert.Contains("You predicted: <b>none</b>", await ReadResultAsync(Question.Connections), StringComparison.Ordinal);

        async Task<string> ReadResultAsync(Question question)
        {
            var room = restarted.Services.GetRequiredService<RoomPredictions>();
            room.ShowTalk([Closed, second with { State = PredictionState.Closed }], question);
            return (await restarted.GetAsync(Path)).Body;
        }
    }

    [Fact]
    public async Task LateAnswer_OfABrowser_ReturnsToTheShopWithASentence_AndAProgramGets409()
    {
        Predictions.ShowTalk([Closed]);
        var program = await AnswerAsync("works");
        host.Client.DefaultRequestHeaders.Accept.ParseAdd("text/html");
        var browser = await AnswerAsync("works");

        Assert.Equal((HttpStatusCode.Conflict, HttpStatusCode.SeeOther), (program, browser));
        Assert.Contains("so it does not count", PageOutline.FromHtml((await host.GetAsync(Path)).Body), StringComparison.Ordinal);
        Predictions.ShowTalk([Open with { OpenedAt = Open.OpenedAt.AddHours(1) }], Question.Pods);
        await AnswerAsync("works");
        Assert.DoesNotContain("so it does not count", (await host.GetAsync(Path)).Body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/room-card?site=site-a", true)]
    [InlineData("/room-card?site=site-b", true)]
    [InlineData("/room-card?framed=&site=site-a", false)]
    public async Task Stopwatch_IsOnThePhonesOfEveryShop_AndEveryPageHasTheVersion(string path, bool hasStopwatch)
    {
        await ShowAsync(ExperimentSlide.Reconnect);

        var card = (await host.GetAsync(path)).Body;

        Assert.Equal(hasStopwatch, card.Contains("/api/v1/experiment", StringComparison.Ordinal));
        Assert.Contains("data-version=\"reconnect\"", card, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("timeout", true)]
    [InlineData("one-connection", false)]
    public async Task Result_FromBeforeARestart_StaysUnlessItIsAboutAConnection(string slide, bool stays)
    {
        host.Cookies.Add(host.Client.BaseAddress!, new Cookie("experiment", "talk~~f450.0~f450.0~~"));
        await ShowAsync(ExperimentSlide.Find(slide)!);

        Assert.Equal(stays, (await host.GetAsync(Path)).Body.Contains("450 ms", StringComparison.Ordinal));
    }

    [Fact]
    public void Takeaways_ReplaceATeamsLastResult_ButNoOpenQuestion()
    {
        var cards = host.Services.GetRequiredService<RoomCards>();

        Predictions.ShowTeam([Closed]);
        Assert.Equal("takeaways", cards.FindVersion(hasTakeaways: true));
        Predictions.ShowTeam([Open]);
        Assert.Equal(RoomPredictions.VersionOf(Open), cards.FindVersion(hasTakeaways: true));
    }

    private Task ShowAsync(ExperimentSlide slide)
    {
        var results = Experiment.KeepResults("talk")!;
        return Experiment.SwitchTo(new(new(slide, "site-a"), _ => Task.CompletedTask, results.Phones, results.TestClients));
    }

    private async Task<HttpStatusCode> AnswerAsync(string answer)
    {
        using var response = await host.PostAsync("/api/v1/predictions/pods", ("answer", answer), ("site", "site-a"));
        return response.StatusCode;
    }
}
