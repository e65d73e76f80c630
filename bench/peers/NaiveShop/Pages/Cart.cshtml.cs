using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;

namespace NaiveShop.Pages;

/// <summary>Changes the cart and goes back to the page. The load generator reads no pages, and so has no token to send.</summary>
[IgnoreAntiforgeryToken]
internal sealed class CartModel(Shop shop) : PageModel
{
    public async Task<IActionResult> OnPostAsync(string action, string? product, int quantity = 1)
    {
        // The load generator hangs up at the end of a round. A form that could not be read would store a line without a product.
        if (!ModelState.IsValid)
        {
            return BadRequest();
        }
        await shop.ChangeAsync(CartCookie.ReadOrGive(HttpContext), action, product ?? "", quantity);
        return RedirectToPage("/Index");
    }
}
