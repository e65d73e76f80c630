using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Writes;
using DemoApp.Platform.Edge;
using DemoApp.Redis;

namespace DemoApp.Features.Shop.Pages;

/// <summary>Serves the shop page at / and /sites/{cluster}. If Redis fails, FailuresMiddleware writes the error page.</summary>
internal sealed class PageEndpoint(TestdbSites sites, ShopStore store, AttendeeWrites writes, ShopPageWriter page)
{
    public Task ShowHomeAsync(HttpContext context) => ShowAsync(context, sites.Home);

    public Task ShowAsync(HttpContext context)
    {
        if (context.Request.RouteValues["cluster"] is string cluster && sites.Find(cluster) is { } site)
        {
            return ShowAsync(context, site);
        }
        // FailuresMiddleware adds the page.
        context.Response.StatusCode = StatusCodes.Status404NotFound;
        return Task.CompletedTask;
    }

    private async Task ShowAsync(HttpContext context, TestdbSite site)
    {
        var write = writes.Begin(context, site);
        var lacksCookie = write is null && CartCookie.Read(context.Request) is null;
        if (lacksCookie)
        {
            CartCookie.Give(context);
        }

        var state = await store.VisitAsync(site, write, isCounted: !context.IsHeadRequest(), context.RequestAborted);

        if (write is not null)
        {
            writes.Acknowledge(write);
        }
        else if (lacksCookie && context.Request.QueryString.Value == CartCookie.Given)
        {
            state = state with { LacksCookies = true };
        }
        if (context.Request.QueryString.HasValue && context.Request.Query[CartForm.NotOrdered] == state.CartVersion)
        {
            state = state with { News = RecentCartChange.NotOrdered };
        }
        await page.WriteAsync(context, site.Config.Name, state);
    }
}
