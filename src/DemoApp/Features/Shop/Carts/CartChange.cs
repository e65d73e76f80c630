using System.Globalization;
using DemoApp.Features.Shop.Catalog;

namespace DemoApp.Features.Shop.Carts;

internal enum CartAction
{
    Add,
    Set,
    Remove,
    Order,
}

/// <summary>One wish of an attendee, checked: the product exists and the quantity is one we sell. Null product only for an order.</summary>
internal sealed record CartChange(CartAction Action, Product? Product, int Quantity)
{
    public const int MostOfOne = 99;

    /// <exception cref="BadHttpRequestException">422, with the sentence that says why it is no change.</exception>
    public static CartChange Demand(string? action, string? product, string? quantity)
    {
        var wish = action switch
        {
            null or "" or "add" => CartAction.Add,
            "set" => CartAction.Set,
            "remove" => CartAction.Remove,
            "order" => CartAction.Order,
            _ => throw Mistake("The action must be add, set, remove or order."),
        };
        if (wish == CartAction.Order)
        {
            return new(CartAction.Order, null, 0);
        }
        if (Catalogue.Find(product) is not { } found)
        {
            throw Mistake($"There is no such product. The IDs are {string.Join(", ", Catalogue.Products.Select(known => known.Id))}.");
        }
        if (wish == CartAction.Remove)
        {
            return new(CartAction.Remove, found, 0);
        }
        var least = wish == CartAction.Set ? 0 : 1;
        var amount = string.IsNullOrEmpty(quantity) && wish == CartAction.Add ? "1" : quantity;
        if (!int.TryParse(amount, NumberStyles.None, CultureInfo.InvariantCulture, out var count) || count < least || count > MostOfOne)
        {
            throw Mistake($"The quantity must be a whole number from {least} to {MostOfOne}.");
        }
        return new(count == 0 ? CartAction.Remove : wish, found, count);
    }

    private static BadHttpRequestException Mistake(string sentence) => new(sentence, StatusCodes.Status422UnprocessableEntity);
}
