using DemoApp.Auth;
using DemoApp.Features.Live;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Desk;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Phones;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Stage;
using DemoApp.Platform.Assets;
using DemoApp.Platform.Html;

namespace DemoApp.Features.TakeHome;

/// <summary>The page that an attendee keeps. The presenter's laptop will be gone when they read it, so it loads nothing else.</summary>
internal static class TakeawaysEndpoints
{
    public static void MapTakeaways(this IEndpointRouteBuilder app) => app.MapGet("/takeaways", Render).ExcludeFromDescription();

    private static HtmlResult Render(HttpContext http)
    {
        var services = http.RequestServices;
        var desk = http.User.IsPresenter() ? services.GetRequiredService<DeskService>().Kept : null;
        var (guesses, results) = desk is null ? ReadAttendee(http) : ReadDesk(desk);
        var outage = services.GetRequiredService<ObservationStream>().Outage;

        http.Response.Headers.CacheControl = "no-store";
        var decided = guesses.Where(guess => guess.Asked.State == PredictionState.Decided).ToImmutableArray();
        var link = services.GetRequiredService<StageOptions>().Link;
        var blocks = TakeawaysDocument.Create(outage.Ending, ReaderResults.Create(decided, results), link, IsSecureContext(http.Request));
        var styles = InlineStyles.Allow(http, "/css/takeaways.css");
        return new(TakeawaysPage.Create(new() { Blocks = blocks, Styles = styles }));
    }

    /// <summary>A browser decides that by the address that it shows, and not by where the connection leads.</summary>
    private static bool IsSecureContext(HttpRequest request) =>
        request.IsHttps || (Uri.TryCreate($"http://{request.Host}", UriKind.Absolute, out var address) && address.IsLoopback);

    private static (IEnumerable<Guess> Guesses, OwnResults Results) ReadAttendee(HttpContext http)
    {
        var services = http.RequestServices;
        var answers = services.GetRequiredService<AttendeeAnswers>();
        var asked = services.GetRequiredService<RoomPredictions>().Current;
        var guesses = asked.Select(prediction => new Guess(prediction, answers.FindOwn(http.Request, prediction)));
        return (guesses, ExperimentCookie.Read(http.Request, services.GetRequiredService<ExperimentRunner>().Results));
    }

    private static (IEnumerable<Guess> Guesses, OwnResults Results) ReadDesk(DeskRound round)
    {
        var guesses = round.Asked.Select(asked => new Guess(asked, round.Answers.GetValueOrDefault(Question.Find(asked.Id)!)));
        return (guesses, round.Results);
    }
}

/// <summary>It is public only because RazorSlices needs that.</summary>
public sealed class TakeawaysModel
{
    internal ImmutableArray<Block> Blocks { get; init; }

    internal string Styles { get; init; } = "";
}
