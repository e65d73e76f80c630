using System.Text;
using DemoApp.Features.Audience;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Html;
using DemoApp.Redis;
using RazorSlices;

namespace DemoApp.Features.Shop.Pages;

/// <summary>Renders the shop page from what testdb returned and what the presenter has set for the room.</summary>
internal sealed class ShopPageWriter(
    TestdbOptions options, TestdbSites sites, TestdbMonitor monitor, RefreshRate refresh, RoomNotice notice, RoomStatus room)
{
    /// <summary>The products are most of the page, and never change.</summary>
    private readonly Task<byte[]> productGrid = RenderProductGridAsync();

    public async Task WriteAsync(HttpContext context, string site, ShopState state)
    {
        context.Response.Headers.CacheControl = "no-store";
        state.Request.AddServerTiming(context.Response);
        var model = new ShopPageModel(site, options.Sites, state)
        {
            ProductGrid = await productGrid,
            RefreshSeconds = refresh.Seconds,
            DataFrom = FindOtherCluster(state.Route),
            Notice = notice.Text,
            Card = room.Card(context, site),
            DownSites = [.. sites.All.Where(one => one.IsDown).Select(one => one.Config.Name)],
        };
        await new HtmlResult(ShopPage.Create(model)).ExecuteAsync(context);
    }

    /// <summary>Drops the indentation, which every refresh would have to compress.</summary>
    private static async Task<byte[]> RenderProductGridAsync()
    {
        var html = await ProductGrid.Create().RenderAsync();
        return Encoding.UTF8.GetBytes(string.Join('\n', html.Split('\n', StringSplitOptions.TrimEntries)));
    }

    /// <summary>The federated service does not say which database answered, so that is known only from which ones are down.</summary>
    /// <returns>Null unless another cluster's database is known to have answered.</returns>
    private string? FindOtherCluster(TestdbRoute route)
    {
        if (route.Service != TestdbRoute.Federated || !IsDown(route.Site))
        {
            return route.Cluster == route.Site ? null : route.Cluster;
        }
        return options.Sites.Where(site => !IsDown(site.Name)).ToArray() is [var only] ? only.Name : "another cluster";
    }

    private bool IsDown(string site) => monitor[site].IsDown;
}
