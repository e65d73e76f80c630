using System.Buffers.Text;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using DemoApp.Features.Shop.Catalog;

namespace DemoApp.Features.Shop.Carts;

/// <summary>
/// Quantities by place in the catalogue, and as the text <c>mug:2,bell:1</c>. The text may also have pairs that name no product, such as
/// <c>orders:3</c>, which every release skips when it reads the quantities.
/// </summary>
internal static class CartLines
{
    public static bool TryRead(ReadOnlySpan<byte> line, out int product, out int quantity)
    {
        (product, quantity) = (-1, 0);
        var colon = line.IndexOf((byte)':');
        return colon > 0 && (product = Catalogue.IndexOf(line[..colon])) >= 0
            && Utf8Parser.TryParse(line[(colon + 1)..], out quantity, out var read) && read == line.Length - colon - 1
            && quantity is >= 0 and <= CartChange.MostOfOne;
    }

    /// <summary>Returns the quantity of each product, by its index in the catalogue.</summary>
    public static int[] Parse(ReadOnlySpan<byte> lines)
    {
        var quantities = new int[Catalogue.Products.Length];
        foreach (var range in lines.Split((byte)','))
        {
            if (TryRead(lines[range], out var product, out var quantity))
            {
                quantities[product] = quantity;
            }
        }
        return quantities;
    }

    public static long? FindNumber(ReadOnlySpan<byte> lines, string name) => CartEntry.ParseNumber(Find(lines, Encoding.UTF8.GetBytes(name)));

    /// <summary>Returns the value of the pair with that name, or nothing.</summary>
    public static ReadOnlySpan<byte> Find(ReadOnlySpan<byte> lines, ReadOnlySpan<byte> name)
    {
        foreach (var range in lines.Split((byte)','))
        {
            var pair = lines[range];
            if (pair.StartsWith(name) && pair[name.Length..] is [(byte)':', .. var value])
            {
                return value;
            }
        }
        return [];
    }

    public static string Text(ReadOnlySpan<int> quantities)
    {
        var text = new StringBuilder();
        for (var i = 0; i < quantities.Length; i++)
        {
            if (quantities[i] > 0)
            {
                text.Append(CultureInfo.InvariantCulture, $"{(text.Length > 0 ? "," : "")}{Catalogue.Products[i].Id}:{quantities[i]}");
            }
        }
        return text.ToString();
    }

    public static Cart Cart(ReadOnlySpan<int> quantities)
    {
        var lines = ImmutableArray.CreateBuilder<CartLine>();
        for (var i = 0; i < quantities.Length; i++)
        {
            if (quantities[i] > 0)
            {
                lines.Add(new(Catalogue.Products[i], quantities[i]));
            }
        }
        return lines.Count == 0 ? Carts.Cart.Empty : new(lines.DrainToImmutable());
    }
}
