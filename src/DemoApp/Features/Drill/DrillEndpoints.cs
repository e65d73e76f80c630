using DemoApp.Auth;
using DemoApp.Features.Drill.Pages;
using DemoApp.Features.Operations;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Files;
using DemoApp.Platform.Html;

namespace DemoApp.Features.Drill;

/// <summary>The page /drill and its API. A drill starts as an operation.</summary>
internal static class DrillEndpoints
{
    /// <param name="mode">lab or real. Only the lab stores drills.</param>
    public static void AddDrill(this IServiceCollection services, IConfiguration configuration, string mode)
    {
        services.AddSingleton(s => new DrillStore(
            mode == "lab" ? LabFolder.Of(configuration, s.GetRequiredService<IHostEnvironment>().ContentRootPath) : null,
            s.GetRequiredService<ILogger<DrillStore>>()));
        services.AddSingleton<DrillRunner>();
        services.AddSingleton<DrillService>();
        services.AddHostedService<DrillCleanup>();
    }

    public static void MapDrill(this IEndpointRouteBuilder app)
    {
        app.MapGet("/drill", (HttpContext http) => new HtmlResult(DrillPage.Create(MayControl(http)))).ExcludeFromDescription();

        var api = app.MapGroup("/api/v1/drill").WithTags("Drill");
        api.MapGet("/", (DrillService drills) => drills.Current)
            .WithSummary("Returns the running or last drill, with its debrief once it is over.");
        api.MapPost("/hints", (DrillService drills) => drills.TakeHint()).RequireLearner().WithSummary("Takes the next hint.");
        api.MapPost("/give-up", (DrillService drills, CancellationToken ct) => drills.GiveUpAsync(ct)).RequireLearner()
            .WithSummary("Ends the drill unsolved, and restores the lab.");
    }

    /// <summary>
    /// A learner at the lab's machine has its kubeconfig anyway, and needs no sign-in. The phones of a room must not end the drill for
    /// everyone, also not through a tunnel, whose requests come from loopback but name another host.
    /// </summary>
    private static bool MayControl(HttpContext http) => http.User.IsPresenter()
        || (ClientAddress.Counted(http) is null && Uri.TryCreate($"http://{http.Request.Host}", UriKind.Absolute, out var host)
            && host.IsLoopback);

    private static RouteHandlerBuilder RequireLearner(this RouteHandlerBuilder endpoint) =>
        endpoint.RequireSameOrigin().ProducesProblem(StatusCodes.Status409Conflict).AddEndpointFilter(async (context, next) =>
        {
            try
            {
                return MayControl(context.HttpContext) ? await next(context) : TypedResults.Problem(
                    "Only the presenter, or someone at the lab's machine, can do this.", statusCode: StatusCodes.Status403Forbidden);
            }
            catch (OperationRefusedException e)
            {
                return TypedResults.Problem(e.Refusal.Detail, statusCode: e.Refusal.Status, title: e.Refusal.Title);
            }
        });
}
