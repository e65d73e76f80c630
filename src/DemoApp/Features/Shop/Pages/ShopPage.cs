using System.Buffers;
using System.Collections.Frozen;
using System.IO.Pipelines;
using DemoApp.Features.Audience;
using DemoApp.Features.Shop.Carts;
using DemoApp.Platform.Errors;
using DemoApp.Redis;

namespace DemoApp.Features.Shop.Pages;

/// <summary>
/// The page as complete HTML, put together from what is written once for the site, once for a round trip, and for this attendee alone: the
/// request id of its forms, the cart, and what became of their writes.
/// </summary>
internal sealed class ShopPage
{
    private readonly SiteAddresses sites;
    private readonly FrozenDictionary<string, SiteMarkup> markups;
    private readonly RefreshRate refresh;
    private readonly RoomNotice notice;

    public ShopPage(TestdbOptions options, RefreshRate refresh, RoomNotice notice)
    {
        (this.refresh, this.notice) = (refresh, notice);
        sites = new(options);
        markups = sites.Names.ToFrozenDictionary(site => site, site => new SiteMarkup(sites, site), StringComparer.Ordinal);
    }

    public ValueTask<FlushResult> WriteAsync(HttpResponse response, string site, ShopState state, CancellationToken cancellationToken)
    {
        var markup = markups[site];
        var parts = state.Shared.Rendered(shared => new SharedParts(markup, sites, shared, refresh.Seconds, notice.Text));
        Span<byte> requestId = stackalloc byte[RequestId.Length];
        RequestId.Make(requestId);
        response.ContentType = "text/html; charset=utf-8";
        response.Headers.CacheControl = "no-store";
        if (state.Cart.Quantity == 0 && state.Writes.Writes == 0)
        {
            return Send(
                response, parts.Head, markup.Grid, requestId, CartPanel.Empty, parts.Visits, WritesLine.None, parts.Orders,
                state.LacksCookies ? CartPanel.NeedsCookies : [], markup.Foot, cancellationToken);
        }
        using var own = new HtmlBuffer();
        CartPanel.Panel(own, markup, state.Cart, state.News, requestId);
        var cart = own.Length;
        WritesLine.Write(own, state.Writes);
        var writes = own.Length;
        ReadOnlySpan<byte> orders = parts.Orders;
        if (state.News?.Order is { } placed)
        {
            NewsLine.Mark(own, orders, placed);
            orders = [];
        }
        CartPanel.Bar(own, markup, state.Cart, state.News, requestId);
        return Send(
            response, parts.Head, markup.Grid, requestId, own.Written[..cart], parts.Visits, own.Written[cart..writes], orders,
            own.Written[writes..], markup.Foot, cancellationToken);
    }

    private static ValueTask<FlushResult> Send(
        HttpResponse response, ReadOnlySpan<byte> head, ReadOnlySpan<byte> grid, ReadOnlySpan<byte> requestId, ReadOnlySpan<byte> cart,
        ReadOnlySpan<byte> visits, ReadOnlySpan<byte> writes, ReadOnlySpan<byte> orders, ReadOnlySpan<byte> bar, ReadOnlySpan<byte> foot,
        CancellationToken cancellationToken)
    {
        response.ContentLength = head.Length + grid.Length + requestId.Length + cart.Length + visits.Length + writes.Length + orders.Length
            + bar.Length + foot.Length;
        var body = response.BodyWriter;
        body.Write(head);
        body.Write(grid);
        body.Write(requestId);
        body.Write(cart);
        body.Write(visits);
        body.Write(writes);
        body.Write(orders);
        body.Write(bar);
        body.Write(foot);
        return body.FlushAsync(cancellationToken);
    }
}
