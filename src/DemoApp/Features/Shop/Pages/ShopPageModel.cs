using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Orders;
using DemoApp.Platform;
using DemoApp.Platform.Errors.Pages;
using DemoApp.Platform.Html;
using DemoApp.Redis;

namespace DemoApp.Features.Shop.Pages;

/// <summary>The model of ShopPage.cshtml and its partials.</summary>
public sealed class ShopPageModel
{
    private readonly IReadOnlyList<SiteConfig> sites;

    internal ShopPageModel(string site, IReadOnlyList<SiteConfig> sites, ShopState state) => (Site, this.sites, State) = (site, sites, state);

    internal string Site { get; }

    /// <summary>The cluster whose database answered, after a failover.</summary>
    internal string? DataFrom { get; init; }

    internal ShopState State { get; }

    internal Cart Cart => State.Cart;

    internal OwnOrders Own => State.OwnOrders;

    internal bool IsLastOrderMissing => Own.Last is { State: OrderState.Missing };

    /// <summary>The numbers of the confirmed orders that the page's script must no longer call placed.</summary>
    internal string NotPlaced => string.Join(' ', Own.Cancelled.Concat(Own.Missing.Select(order => order.Number)));

    /// <summary>How often the page refreshes itself; 0 turns that off.</summary>
    internal int RefreshSeconds { get; init; }

    /// <summary>The HTML of ProductGrid.cshtml, in UTF-8.</summary>
    internal ReadOnlyMemory<byte> ProductGrid { get; init; }

    internal string? Notice { get; init; }

    internal RoomCardModel Card { get; init; } = RoomCardModel.Empty;

    /// <summary>The idempotency key of the page's forms. They can share one, because submitting a form leaves the page.</summary>
    internal string FormRequestId { get; } = RequestId.Make();

    internal string Latency => LatencyText.Format(State.Request.WaitedMs);

    internal RequestLinesModel RequestLines => new(State.Request with { RepliedBy = State.Request.RepliedBy ?? DataFrom });

    /// <summary>The sites whose shops are failing.</summary>
    internal IReadOnlyCollection<string> DownSites { get; init; } = [];

    internal string WritesSentence
    {
        get
        {
            var writes = State.Writes;
            var (total, last) = (writes.Writes, writes.LastOnly ? "last " : "");
            var here = (total, writes.Here) switch
            {
                (1, 1) => "Your write is here",
                (1, _) => "Your write is not here",
                (2, 2) => "Both of your writes are here",
                _ when writes.Here == total => $"All {total} of your {(writes.LastOnly ? "latest " : "")}writes are here",
                (_, var count) => $"{count} of your {last}{total} writes {(count == 1 ? "is" : "are")} here",
            };
            return $"{here}{IfAny(writes.NotHere, "still missing")}{IfAny(writes.Lost, "lost")}.";

            static string IfAny(long count, string label) => count > 0 ? $", {count} {label}" : "";
        }
    }

    /// <summary>Returns whether a link to the site would lead to a shop. testdb may also count sites that are not configured.</summary>
    internal bool HasShop(string site) => site == Site || (sites.Any(config => config.Name == site) && !DownSites.Contains(site));

    /// <summary>Lists the configured sites first, including those without a visit, then any other site that testdb has counted.</summary>
    internal List<SiteVisits> Visits()
    {
        List<SiteVisits> all = [.. sites.Select(site => new SiteVisits(site.Name, 0))];
        foreach (var counted in State.Visits)
        {
            var index = all.FindIndex(visits => visits.Site == counted.Site);
            if (index < 0)
            {
                all.Add(counted);
            }
            else
            {
                all[index] = counted;
            }
        }
        return all;
    }

    /// <summary>Returns the address of a site's shop, which another deployment may serve.</summary>
    internal string ShopUrl(string site, string root) =>
        sites.FirstOrDefault(config => config.Name == site)?.ShopUrl ?? $"{root}/sites/{site}";
}
