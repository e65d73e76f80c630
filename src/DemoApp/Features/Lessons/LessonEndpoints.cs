using DemoApp.Auth;
using DemoApp.Features.Operations;

namespace DemoApp.Features.Lessons;

internal static class LessonEndpoints
{
    private const string Address = "/api/v1/lessons";

    public static void AddLessons(this IServiceCollection services) => services.AddSingleton<LessonPlayer>();

    public static void MapLessons(this IEndpointRouteBuilder app)
    {
        app.MapGet(Address, (LessonPlayer player) => TypedResults.Ok(player.Read())).WithTags("Operations")
            .WithSummary("Lists the lessons, with the one that is playing or has just ended.");
        app.MapPost($"{Address}/{{id}}", StartAsync).WithTags("Operations")
            .RequireAuthorization(Presenter.Policy).AddEndpointFilter(OperationEndpoints.RefusedAsync)
            .Produces<LessonsView>(202).ProducesProblem(401).ProducesProblem(403).ProducesProblem(404).ProducesProblem(409)
            .ProducesProblem(422).WithSummary("Plays a lesson: lose-one-pod, break-prepared or cut-the-link.");
    }

    private static async Task<IResult> StartAsync(string id, HttpContext http, LessonPlayer player)
    {
        await player.StartAsync(id, OperationEndpoints.Caller(http), http.RequestAborted);
        return TypedResults.Accepted($"{http.Request.PathBase}{Address}", player.Read());
    }
}
