using System.Globalization;
using DemoApp.Features.Shop.Catalog;

namespace DemoApp.Features.Shop.Carts;

internal enum CartAction
{
    Add,
    Set,
    Remove,
}

/// <summary>One wish of an attendee, checked: the product exists and the quantity is one we sell.</summary>
internal sealed record CartChange(CartAction Action, Product Product, int Quantity)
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
            _ => throw Mistake("The action must be add, set, remove, update or order."),
        };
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
        // A browser's number field also accepts 3.0 and 1e1, and sends them as they were typed.
        var isNumber = int.TryParse(amount, NumberStyles.Float, CultureInfo.InvariantCulture, out var count);
        if (!isNumber || count < least || count > MostOfOne)
        {
            throw Mistake($"The quantity must be a whole number from {least} to {MostOfOne}.");
        }
        return new(count == 0 ? CartAction.Remove : wish, found, count);
    }

    private static BadHttpRequestException Mistake(string sentence) => new(sentence, StatusCodes.Status422UnprocessableEntity);
}
