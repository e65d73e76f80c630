namespace DemoApp.Platform.Edge;

/// <summary>For what anyone may change: not by way of another site's page. What needs a presenter has the same guard in its sign-in.</summary>
internal static class SameOriginFilter
{
    public static RouteHandlerBuilder FromOwnPages(this RouteHandlerBuilder endpoint) => endpoint.ProducesProblem(403).AddEndpointFilter(
        async (context, next) => OwnPages.Sent(context.HttpContext.Request) ? await next(context)
            : OwnPages.Problem(context.HttpContext.Request));
}
