using DemoApp.Features.Live;
using DemoApp.Features.Operations.Model;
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
        var answers = services.GetRequiredService<AttendeeAnswers>();
        var guesses =
            from prediction in services.GetRequiredService<RoomPredictions>().Current
            where prediction.State == PredictionState.Decided
            select new Guess(prediction, answers.FindOwn(http.Request, prediction));
        var results = ExperimentCookie.Read(http.Request, services.GetRequiredService<ExperimentRunner>().Results);
        var outage = services.GetRequiredService<ObservationStream>().Outage;

        http.Response.Headers.CacheControl = "no-store";
        var blocks = TakeawaysDocument.Create(outage.Ending, [.. guesses], results, services.GetRequiredService<StageOptions>().Link);
        var styles = InlineStyles.Allow(http, "/css/takeaways.css");
        return new(TakeawaysPage.Create(new() { Blocks = blocks, Styles = styles }));
    }
}

/// <summary>It is public only because RazorSlices needs that.</summary>
public sealed class TakeawaysModel
{
    internal ImmutableArray<Block> Blocks { get; init; }

    internal string Styles { get; init; } = "";
}
