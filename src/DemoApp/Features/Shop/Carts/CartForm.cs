using DemoApp.Features.Shop.Writes;
using DemoApp.Redis;

namespace DemoApp.Features.Shop.Carts;

/// <summary>
/// POST /sites/{cluster}/cart: a form of the page. The fail page keeps its fields, the request id among them, and sends them again.
/// </summary>
internal sealed class CartForm(TestdbSites sites, ShopStore store, AttendeeWrites writes)
{
    public static string PageOf(string cluster) => $"/sites/{Uri.EscapeDataString(cluster)}";

    public async Task ChangeAsync(HttpContext context)
    {
        if (context.Request.RouteValues["cluster"] is not string cluster || sites.Find(cluster) is not { } site)
        {
            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }
        SameOrigin.Demand(context.Request);
        if (!context.Request.HasFormContentType)
        {
            throw new BadHttpRequestException(
                "Send the fields action, product and quantity as a form.", StatusCodes.Status415UnsupportedMediaType);
        }
        var form = await context.Request.ReadFormAsync(context.RequestAborted);
        var change = CartChange.Demand(form["action"], form["product"], form["quantity"]);
        var requestId = RequestId.Demand(form[RequestId.Field]);
        var hadCookie = CartCookie.Read(context.Request) is not null;
        var write = writes.BeginOrGive(context, site);
        if (change.Action != CartAction.Order)
        {
            await store.ChangeAsync(site, write, change, requestId, needsCart: false, context.RequestAborted);
            writes.Acknowledge(context, write);
        }
        else if (await store.OrderAsync(site, write, requestId, context.RequestAborted))
        {
            writes.Acknowledge(context, write);
        }
        context.Response.StatusCode = StatusCodes.Status303SeeOther;
        context.Response.Headers.Location = context.Request.PathBase.Value + PageOf(cluster) + (hadCookie ? "" : CartCookie.Given) + PlaceOf(change);
    }

    /// <summary>Where the reader was, as near as a page without script can tell.</summary>
    private static string PlaceOf(CartChange change) => change.Action switch
    {
        CartAction.Add => "#product-" + change.Product!.Id,
        CartAction.Order => "#orders",
        _ => "#cart",
    };
}
