using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Catalog;

namespace DemoApp.Features.Shop.Pages;

/// <summary>What the attendee has just done, said in the cart and in its bar; and which of the latest orders is theirs.</summary>
internal static class NewsLine
{
    private static ReadOnlySpan<byte> Yours => "<b class=\"yours\">Your order</b>"u8;

    public static void Write(HtmlBuffer html, RecentCartChange? news)
    {
        if (news is null)
        {
            return;
        }
        html.Markup("<p class=\"news\">"u8);
        if (news.Order is { } order)
        {
            html.Markup("Order <code>"u8).Text(order).Markup("</code> placed</p>"u8);
            return;
        }
        var name = Catalogue.Products[news.Product].Name;
        if (news.Kind == CartEntryKind.Add)
        {
            _ = news.Quantity == 1 ? html : html.Number(news.Quantity).Markup(" × "u8);
            html.Text(name).Markup(" added</p>"u8);
        }
        else if (news.Quantity == 0)
        {
            html.Text(name).Markup(" removed</p>"u8);
        }
        else
        {
            html.Text(name).Markup(": now "u8).Number(news.Quantity).Markup("</p>"u8);
        }
    }

    /// <summary>The list that everybody gets, with a word at the attendee's own order while that is among the latest.</summary>
    public static void Mark(HtmlBuffer html, ReadOnlySpan<byte> orders, string order)
    {
        using var number = new HtmlBuffer(64);
        number.Markup("<li><code>"u8).Text(order).Markup("</code>"u8);
        var start = orders.IndexOf(number.Written);
        var end = start < 0 ? 0 : start + number.Length;
        html.Markup(orders[..end]).Markup(start < 0 ? ""u8 : Yours).Markup(orders[end..]);
    }
}
