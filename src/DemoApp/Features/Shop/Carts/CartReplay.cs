using DemoApp.Features.Shop.Catalog;

namespace DemoApp.Features.Shop.Carts;

/// <summary>Applies changes to a cart's base, one after the other, and decides which orders count (README.md, "Orders").</summary>
internal sealed class CartReplay
{
    /// <summary>The page names at most this many cancelled orders, so that the base stays small.</summary>
    private const int MaxCancellations = 20;

    private readonly CartBase start;
    private readonly int[] soldSinceBase = new int[Catalogue.Products.Length];

    /// <summary>Whether a product's quantity was set after its last sale. Null means that the base has the answer.</summary>
    private readonly bool?[] isSetSinceSale = new bool?[Catalogue.Products.Length];

    public CartReplay(CartBase start, List<CartEntry> changes)
    {
        this.start = start;
        Quantities = CartLines.Parse(start.Lines.Span);
        OrderCount = start.OrderCount;
        Digest = start.Digest;
        Cancellations = [.. start.Cancellations];
        foreach (var change in changes)
        {
            Digest ^= change.Id & long.MaxValue;
            switch (change.Kind)
            {
                case CartEntryKind.Add:
                    Quantities[change.Product] = Math.Min(Quantities[change.Product] + change.Quantity, CartChange.MostOfOne);
                    break;
                case CartEntryKind.Set:
                    Quantities[change.Product] = change.Quantity;
                    isSetSinceSale[change.Product] = true;
                    break;
                default:
                    ApplyOrder(change);
                    OrderCount++;
                    break;
            }
        }
    }

    /// <summary>The quantity of each product, by its index in the catalogue.</summary>
    public int[] Quantities { get; }

    /// <inheritdoc cref="CartLog.OrderCount"/>
    public long OrderCount { get; }

    /// <summary>Combines the ids of all changes, in any order. It tells two carts apart that only look alike.</summary>
    public long Digest { get; }

    /// <inheritdoc cref="CartLog.PlacedOrders"/>
    public List<CartEntry> PlacedOrders { get; } = [];

    /// <inheritdoc cref="CartLog.Cancellations"/>
    public List<string> Cancellations { get; }

    /// <summary>Returns what an order of the whole cart records: its lines, and the sales and cancellations that it knows of.</summary>
    public string ToOrderText()
    {
        var sales = ProductsIn(Quantities).Select(product => $"{SoldName(product)}:{Sold(product)}");
        var told = Cancellations.Count > 0 ? string.Join('+', Cancellations) : "none";
        return $"{CartLines.Text(Quantities)},after:{OrderCount},{string.Join(',', sales)},told:{told}";
    }

    /// <summary>Returns what a base records, so that a later replay can continue from here.</summary>
    public string ToBaseText()
    {
        List<string> pairs = [CartLines.Text(Quantities), $"orders:{OrderCount}", $"digest:{Digest}"];
        for (var product = 0; product < Quantities.Length; product++)
        {
            if (Sold(product) > 0 || IsSetSinceSale(product))
            {
                pairs.Add($"{SoldName(product)}:{Sold(product)}");
                pairs.Add($"{SetName(product)}:{(IsSetSinceSale(product) ? 1 : 0)}");
            }
        }
        if (Cancellations.Count > 0)
        {
            pairs.Add($"cancelled:{string.Join('+', Cancellations)}");
        }
        return string.Join(',', pairs);
    }

    private static IEnumerable<int> ProductsIn(int[] quantities) =>
        Enumerable.Range(0, quantities.Length).Where(product => quantities[product] > 0);

    private static string SoldName(int product) => $"sold-{Catalogue.Products[product].Id}";

    private static string SetName(int product) => $"set-{Catalogue.Products[product].Id}";

    private long Sold(int product) => (CartLines.FindNumber(start.Lines.Span, SoldName(product)) ?? 0) + soldSinceBase[product];

    private bool IsSetSinceSale(int product) => isSetSinceSale[product] ?? CartLines.FindNumber(start.Lines.Span, SetName(product)) == 1;

    private void ApplyOrder(CartEntry order)
    {
        var ordered = CartLines.Parse(order.Lines.Span);
        if (ProductsIn(ordered).Any(product => SellsAgain(order, product, ordered[product])))
        {
            Cancellations.Add(order.Request);
            if (Cancellations.Count > MaxCancellations)
            {
                Cancellations.RemoveAt(0);
            }
            return;
        }

        foreach (var product in ProductsIn(ordered))
        {
            var taken = Math.Min(Quantities[product], ordered[product]);
            // An item whose Add is still on its way counts as sold once that has arrived. An order that was placed meanwhile has then
            // missed a sale. Orders of earlier releases keep their results.
            var countsAll = IsSetSinceSale(product) || order.ToldCancellations is null;
            soldSinceBase[product] += countsAll ? ordered[product] : taken;
            Quantities[product] -= taken;
            isSetSinceSale[product] = false;
        }
        PlacedOrders.Add(order);
        if (order.ToldCancellations is { } told)
        {
            Cancellations.RemoveAll(told.Contains);
        }
        else if (order.OrdersBefore >= OrderCount)
        {
            // An order of an earlier release records only how many orders its page knew of.
            Cancellations.Clear();
        }
    }

    private bool SellsAgain(CartEntry order, int product, int quantity)
    {
        if (CartLines.FindNumber(order.Lines.Span, SoldName(product)) is not { } knownSold)
        {
            // An order of an earlier release keeps that release's result: any order that it did not know of cancels it.
            return order.OrdersBefore < OrderCount;
        }
        var missedASale = knownSold < Sold(product);

        // A quantity that was typed after that sale may include the sold items, so it does not prove that there are others.
        return missedASale && (Quantities[product] < quantity || IsSetSinceSale(product));
    }
}
