using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Catalog;

namespace DemoApp.Features.Shop.Pages;

/// <summary>
/// The cart beside the products, its sum and its button first: however much is in it, they stay in sight. On a phone the cart is far below,
/// so both stand in a bar.
/// </summary>
internal static class CartPanel
{
    public static ReadOnlySpan<byte> Empty =>
        "\"></form></section><aside class=\"side\"><section class=\"panel\" id=\"cart\" aria-labelledby=\"cart-title\">"u8 +
        "<h2 id=\"cart-title\">Cart</h2>"u8 +
        "<p class=\"soft\">Your cart is empty. What you add is written to <code>testdb</code>.</p></section>"u8;

    /// <summary>In place of the bar, and as wide as the page: nothing was added.</summary>
    public static ReadOnlySpan<byte> NeedsCookies =>
        "<section class=\"cart-bar always\" id=\"cart-bar\" aria-label=\"Cart summary\">"u8 +
        "<p class=\"news\">Your cart is still empty: it needs a cookie, and your browser blocks cookies for this site.</p></section>"u8;

    public static void Panel(HtmlBuffer html, SiteMarkup markup, Cart cart, RecentCartChange? news, ReadOnlySpan<byte> requestId)
    {
        if (cart.Quantity == 0 && news is null)
        {
            html.Markup(Empty);
            return;
        }
        html.Markup("\"></form></section><aside class=\"side\"><section class=\"panel\" id=\"cart\" aria-labelledby=\"cart-title\">"u8)
            .Markup("<div class=\"sum\"><h2 id=\"cart-title\">Cart</h2>"u8);
        if (cart.Quantity == 0)
        {
            NewsLine.Write(html, news);
            html.Markup("</div><p class=\"soft\">Your cart is empty.</p></section>"u8);
            return;
        }
        html.Markup("<p class=\"total\"><span>"u8).Number(cart.Quantity).Markup(cart.Quantity == 1 ? " item"u8 : " items"u8)
            .Markup("</span> <strong>$"u8).Number(cart.Total).Markup("</strong></p>"u8);
        NewsLine.Write(html, news);
        Order(html, markup, "order"u8, requestId);
        html.Markup("</div><ul class=\"lines\">"u8);
        foreach (var line in cart.Lines)
        {
            markup.Lines[Catalogue.Products.IndexOf(line.Product)].Write(html, line.Price, line.Quantity, requestId);
        }
        html.Markup("</ul></section>"u8);
    }

    public static void Bar(HtmlBuffer html, SiteMarkup markup, Cart cart, RecentCartChange? news, ReadOnlySpan<byte> requestId)
    {
        if (cart.Quantity == 0 && news is null)
        {
            return;
        }
        html.Markup("<section class=\"cart-bar\" id=\"cart-bar\" aria-label=\"Cart summary\">"u8);
        NewsLine.Write(html, news);
        if (cart.Quantity > 0)
        {
            html.Markup("<a href=\"#cart\">Cart <strong>"u8).Number(cart.Quantity).Markup("</strong> · $"u8)
                .Number(cart.Total).Markup("</a>"u8);
            Order(html, markup, "order"u8, requestId);
        }
        else if (news!.Order is not null)
        {
            html.Markup("<a href=\"#orders\">Latest orders</a>"u8);
        }
        html.Markup("</section>"u8);
    }

    private static void Order(HtmlBuffer html, SiteMarkup markup, ReadOnlySpan<byte> classes, ReadOnlySpan<byte> requestId) => html
        .Markup(markup.OrderBeforeClass).Markup(classes).Markup(markup.OrderBeforeRequest).Markup(requestId)
        .Markup("\"><button class=\"button\">Place order</button></form>"u8);
}
