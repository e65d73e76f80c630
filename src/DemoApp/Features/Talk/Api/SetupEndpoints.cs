using DemoApp.Auth;
using DemoApp.Features.Talk.Setup;

namespace DemoApp.Features.Talk.Api;

internal static class SetupEndpoints
{
    public static void MapSetupCheck(this IEndpointRouteBuilder app) => app
        .MapPost("/api/v1/check", (SetupChecker checker, CancellationToken ct) => checker.RunAsync(ct))
        .WithTags("Operations").RequireAuthorization(Presenter.Policy).ProducesProblem(401).ProducesProblem(403)
        .WithSummary("Checks whether the talk would work on this setup. It changes nothing but one Redis key that expires.");
}
