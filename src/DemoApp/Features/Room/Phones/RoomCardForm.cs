using DemoApp.Features.Shop.Carts;
using DemoApp.Redis;

namespace DemoApp.Features.Room.Phones;

/// <summary>What the forms of the phones' card share when a page without JavaScript sends them.</summary>
internal static class RoomCardForm
{
    /// <summary>Answers 303 to the shop that the form's field site names, or else to the home cluster's.</summary>
    public static void RedirectToShop(HttpContext http, TestdbSites sites)
    {
        var site = sites.Find(http.Request.Form["site"].ToString()) ?? sites.Home;
        http.Response.StatusCode = StatusCodes.Status303SeeOther;
        http.Response.Headers.Location = http.Request.PathBase.Value + CartForm.PageOf(site.Config.Name);
    }
}
