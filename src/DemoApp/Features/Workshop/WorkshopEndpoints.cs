using DemoApp.Auth;
using DemoApp.Features.Drill;
using DemoApp.Features.Room.Questions;
using DemoApp.Platform.Files;
using DemoApp.Platform.Targets;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.Workshop;

/// <summary>The API of a team's progress. <see cref="ProgressFollower"/> keeps that current.</summary>
internal static class WorkshopEndpoints
{
    public static void AddWorkshop(this IServiceCollection services, IConfiguration configuration)
    {
        WorkshopOptions.AddTo(services, configuration);
        services.AddSingleton<TeamQuestions>();
        services.AddSingleton(provider =>
        {
            var options = provider.GetRequiredService<WorkshopOptions>();
            var folder = LabFolder.Of(configuration, provider.GetRequiredService<IHostEnvironment>().ContentRootPath);
            var team = options.IsTeam ? options.Team : null;
            return new ProgressStore(
                team, provider.GetRequiredService<Target>().IsLab ? folder : null, provider.GetRequiredService<RoomPredictions>(),
                provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<ILogger<ProgressStore>>());
        });
    }

    public static void MapWorkshop(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/v1/progress").WithTags("Workshop").ProducesProblem(404);
        api.MapGet("/", Read).WithSummary("Returns where the lab's team is in the handout, with its outage and its drills.");
        api.MapPost("/next", GoOn).RequireAuthorization(Presenter.Policy).ProducesProblem(401).ProducesProblem(403)
            .WithSummary("Moves a team that has failed over on to the repair. At any other point it changes nothing.");
        api.MapGet("/drills", ListDrills).WithSummary("Returns the lab's drills that have ended, the oldest first. It needs no team.");
        api.MapGet("/drills/{id}", FindDebrief).WithSummary("Returns the debrief of one of those drills.");
    }

    private static Results<Ok<ProgressView>, ProblemHttpResult> Read(ProgressStore store, HttpContext http)
    {
        http.Response.Headers.CacheControl = "no-store";
        return store.Current is { } progress ? TypedResults.Ok(progress) : NoTeam();
    }

    private static Results<Ok<ProgressView>, ProblemHttpResult> GoOn(ProgressStore store, TimeProvider time, HttpContext http)
    {
        store.Update(record => ProgressRules.GoOn(record, time.GetUtcNow()));
        return Read(store, http);
    }

    private static TeamDrillView[] ListDrills(ProgressStore store) => [.. store.Record.Drills.Select(TeamDrillView.From)];

    private static Results<Ok<Debrief>, ProblemHttpResult> FindDebrief(string id, ProgressStore store)
    {
        if (store.Record.Drills.FirstOrDefault(drill => drill.Id == id) is { } found)
        {
            return TypedResults.Ok(found.Debrief);
        }
        return TypedResults.Problem(
            "This lab has no debrief with that id. GET /api/v1/progress/drills lists those that it has.", statusCode: 404,
            title: "No such drill");
    }

    private static ProblemHttpResult NoTeam() => TypedResults.Problem(
        "This lab is no team's, so it has no progress. Start it with --team NAME.", statusCode: 404, title: "No team");
}
