using System.Collections.Immutable;
using DemoApp.Features.Shop.Catalog;

namespace DemoApp.Features.Shop.Carts;

internal sealed class Cart(ImmutableArray<CartLine> lines)
{
    public static Cart Empty { get; } = new([]);

    /// <summary>In the catalogue's order, each with at least one piece.</summary>
    public ImmutableArray<CartLine> Lines { get; } = lines;

    public int Quantity { get; } = lines.Sum(line => line.Quantity);

    public int Total { get; } = lines.Sum(line => line.Price);
}

internal readonly record struct CartLine(Product Product, int Quantity)
{
    public int Price => Product.Price * Quantity;
}
