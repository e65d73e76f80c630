namespace DemoApp.Platform.Edge;

/// <summary>Protects anonymous endpoints from cross-site requests. The presenter's authorization policy makes the same check.</summary>
internal static class SameOriginFilter
{
    public static RouteHandlerBuilder RequireSameOrigin(this RouteHandlerBuilder endpoint) => endpoint
        .ProducesProblem(StatusCodes.Status403Forbidden)
        .AddEndpointFilter(async (context, next) =>
            OwnPages.Sent(context.HttpContext.Request) ? await next(context) : OwnPages.Problem(context.HttpContext.Request));
}
