using DemoApp.Features.Live;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Phones;
using DemoApp.Features.Room.Questions;
using DemoApp.Platform.Assets;
using DemoApp.Platform.Html;

namespace DemoApp.Features.TakeHome;

/// <summary>The page that an attendee keeps. The presenter's laptop will be gone when they read it, so it loads nothing else.</summary>
internal static class TakeawaysEndpoints
{
    public static void MapTakeaways(this IEndpointRouteBuilder app)
    {
        app.MapGet("/takeaways", (HttpContext http) => Render(http, isSaved: false)).ExcludeFromDescription();
        app.MapGet($"/{TakeawaysModel.FileName}", Download).ExcludeFromDescription();
    }

    private static HtmlResult Download(HttpContext http)
    {
        http.Response.Headers.ContentDisposition = $"attachment; filename={TakeawaysModel.FileName}";
        return Render(http, isSaved: true);
    }

    private static HtmlResult Render(HttpContext http, bool isSaved)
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
        var takeaways = OwnTakeaways.Create(outage.Ending, [.. guesses], results);
        var styles = InlineStyles.Allow(http, "/css/takeaways.css");
        return new(TakeawaysPage.Create(new() { Takeaways = takeaways, Styles = styles, IsSaved = isSaved }));
    }
}

/// <summary>It is public only because RazorSlices needs that.</summary>
public sealed class TakeawaysModel
{
    internal const string FileName = "redis-outage-takeaways.html";

    internal ImmutableArray<OwnTakeaway> Takeaways { get; init; }

    internal string Styles { get; init; } = "";

    /// <summary>The saved file has no link to DemoApp.</summary>
    internal bool IsSaved { get; init; }
}
