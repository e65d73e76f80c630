using DemoApp.Auth;
using DemoApp.Features.Drill.Pages;
using DemoApp.Features.Operations.Api;
using DemoApp.Features.Operations.Engine;
using DemoApp.Platform.Files;
using DemoApp.Platform.Html;
using DemoApp.Platform.Targets;

namespace DemoApp.Features.Drill;

/// <summary>The page /drill and its API. A drill starts as an operation.</summary>
internal static class DrillEndpoints
{
    public static void AddDrill(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddSingleton(s => new DrillStore(
            s.GetRequiredService<Target>().IsLab
                ? LabFolder.Of(configuration, s.GetRequiredService<IHostEnvironment>().ContentRootPath) : null,
            s.GetRequiredService<ILogger<DrillStore>>()));
        services.AddSingleton<DrillSteps>();
        services.AddSingleton<DrillJudge>();
        services.AddSingleton<DrillHints>();
        services.AddSingleton<LabReadiness>();
        services.AddSingleton<DrillRestore>();
        services.AddSingleton<DrillRunner>();
        services.AddSingleton<DrillService>();
        services.AddSingleton<IOperationController, DrillCleanup>();
    }

    public static void MapDrill(this IEndpointRouteBuilder app)
    {
        app.MapGet("/drill", ShowPage).ExcludeFromDescription();

        var api = app.MapGroup("/api/v1/drill").WithTags("Drill");
        api.MapGet("/", (DrillService drills) => drills.Current)
            .WithSummary("Returns the running or last drill, with its debrief once it is over.");

        var presenter = api.MapGroup("").RequireAuthorization(Presenter.Policy).AddEndpointFilter(OperationEndpoints.RefusedAsync)
            .ProducesProblem(401).ProducesProblem(403).ProducesProblem(409);
        presenter.MapPost("/hints", (DrillService drills, CancellationToken ct) => drills.TakeHintAsync(ct))
            .WithSummary("Takes the next hint.");
        presenter.MapPost("/give-up", (DrillService drills, CancellationToken ct) => drills.GiveUpAsync(ct))
            .WithSummary("Ends the drill unsolved, and restores the lab.");
    }

    private static HtmlResult ShowPage(HttpContext http, Target target)
    {
        var kubectl = http.User.IsPresenter() ? KubectlSetup.Create(http, target, Placement.Current)?.ToJson() : null;
        return new(DrillPage.Create(new(kubectl)));
    }
}

/// <param name="Kubectl">How to point kubectl at the lab, as JSON; null if the visitor may not see it.</param>
public sealed record DrillPageModel(string? Kubectl);
