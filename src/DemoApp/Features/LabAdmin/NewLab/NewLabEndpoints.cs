using DemoApp.Auth;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Targets;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.LabAdmin.NewLab;

/// <summary>The call that replaces a team's lab with a new one, for the next class.</summary>
internal static class NewLabEndpoints
{
    public static void MapNewLab(this IEndpointRouteBuilder app) => app
        .MapDelete("/api/v1/lab", Delete).RequireAuthorization(Presenter.Policy).ProducesProblem(404).ProducesProblem(422)
        .ProducesProblem(507).WithTags("Lab")
        .WithSummary("Deletes a team's lab with its objects, keys, reports and results, and starts a new one.");

    private static Results<Accepted<NewLabResponse>, ProblemHttpResult> Delete(HttpContext http, WorkshopOptions workshop)
    {
        var services = http.RequestServices;
        if (!workshop.IsTeam)
        {
            return TypedResults.Problem("Only a team's lab can be deleted. Start it with --team NAME.", statusCode: 404, title: "No team");
        }
        if (http.User.Token() is not null)
        {
            return TypedResults.Problem(
                "This deletes more than a cluster token may. Use the passcode.", statusCode: 403, title: "Not allowed");
        }
        if (!services.GetRequiredService<LabAddresses>().HasOwnApis)
        {
            return TypedResults.Problem(
                "This lab runs on real control planes, which DemoApp does not empty. To forget the team's progress, reset the lab, stop "
                + "DemoApp, and delete progress.json and drills.json in Lab:DataDirectory.", statusCode: 422, title: "Cannot be done");
        }

        try
        {
            services.GetRequiredService<NewLabFiles>().Request();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return TypedResults.Problem(
                $"Nothing was deleted, because Lab:DataDirectory cannot be written: {e.Message}", statusCode: 507, title: "Not stored");
        }

        services.GetRequiredService<NewLabLoop>().Continue(KeptAccess.From(services));
        // From here on /readyz fails, so its next 200 is the new lab's. The web server still finishes this response.
        services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
        var probe = $"{http.Request.PathBase}/readyz";
        return TypedResults.Accepted(probe, new NewLabResponse(probe));
    }
}

/// <param name="WaitFor">The path that answers 200 once the new lab serves.</param>
internal sealed record NewLabResponse(string WaitFor);
