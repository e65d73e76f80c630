using DemoApp.Features.Shop.Orders;
using DemoApp.Features.Shop.Writes;
using DemoApp.Redis;

namespace DemoApp.Features.Shop.Carts;

/// <summary>
/// POST /sites/{cluster}/cart: a form of the page. The outbox or the fail page may send it again, with the same request id.
/// </summary>
internal sealed class CartForm(TestdbSites sites, ShopStore store, Checkout checkout, AttendeeWrites writes)
{
    /// <summary>The order form's field for the <see cref="CartLog.Version"/> that the page showed. Earlier releases had none.</summary>
    public const string VersionField = "cart";

    /// <summary>The page says that nothing was ordered for as long as the cart has the version in this query parameter.</summary>
    public const string NotOrdered = "not-ordered";

    /// <summary>With this query parameter too, the page adds that the cart of the form had been ordered before.</summary>
    public const string Repeat = "repeat";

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
        var query = CartCookie.Read(context.Request) is null ? CartCookie.Given : "";
        var place = PlaceOf(change);
        var write = writes.BeginOrGive(context, site);
        if (change.Action == CartAction.Order)
        {
            var order = await checkout.PlaceAsync(site, write, requestId, form[VersionField], context.RequestAborted);
            if (order.IsWritten)
            {
                writes.Acknowledge(write);
            }
            if (order.ChangedTo is { } version)
            {
                (query, place) = ($"?{NotOrdered}={version}{(order.IsRepeat ? $"&{Repeat}" : "")}", "#cart");
            }
        }
        else
        {
            await store.ChangeAsync(site, write, change, requestId, needsCart: false, context.RequestAborted);
            writes.Acknowledge(write);
        }
        context.Response.StatusCode = StatusCodes.Status303SeeOther;
        context.Response.Headers.Location = context.Request.PathBase.Value + PageOf(cluster) + query + place;
    }

    /// <summary>Where the reader was, as near as a page without script can tell.</summary>
    private static string PlaceOf(CartChange change) => change.Action switch
    {
        CartAction.Add => "#product-" + change.Product!.Id,
        CartAction.Order => "#orders",
        _ => "#cart",
    };
}
