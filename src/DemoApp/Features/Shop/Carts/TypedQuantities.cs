using System.Text;
using DemoApp.Features.Shop.Catalog;

namespace DemoApp.Features.Shop.Carts;

/// <summary>The cart's quantity fields belong to its order form, so the shop gets what was typed whichever button is pressed.</summary>
internal static class TypedQuantities
{
    /// <summary>The form's field for the quantities that the page showed, such as <c>mug:2,bell:1</c>.</summary>
    public const string ShownField = "shown";

    public static string FieldOf(Product product) => $"quantity-{product.Id}";

    public static string ToShown(Cart cart) => string.Join(',', cart.Lines.Select(line => $"{line.Product.Id}:{line.Quantity}"));

    /// <summary>Returns a change for each field that was edited. The others must not undo what another tab has done since.</summary>
    /// <exception cref="BadHttpRequestException">422: a field has no valid quantity.</exception>
    public static CartChange[] Read(IFormCollection form)
    {
        var shown = CartLines.Parse(Encoding.UTF8.GetBytes(form[ShownField].ToString()));
        List<CartChange> edits = [];
        foreach (var (index, product) in Catalogue.Products.Index())
        {
            if (form.TryGetValue(FieldOf(product), out var typed)
                && CartChange.Demand("set", product.Id, typed) is var change && change.Quantity != shown[index])
            {
                edits.Add(change);
            }
        }
        return [.. edits];
    }
}
