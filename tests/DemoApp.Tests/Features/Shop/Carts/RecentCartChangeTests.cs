using DemoApp.Features.Shop.Carts;
using Xunit;

namespace DemoApp.Tests.Features.Shop.Carts;

[FullTier]
public sealed class RecentCartChangeTests
{
    private static readonly DateTimeOffset Noon = new(2030, 5, 6, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task Product_Added_IsSaidWhereTheReaderWas()
    {
        using var redis = new RedisServer();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        await host.GetAsync("/");
        var added = await host.PostAsync("/sites/site-a/cart", ("action", "add"), ("product", "mug"));
        Assert.Equal("/sites/site-a#product-mug", added.Headers.Location!.OriginalString);
        var page = (await host.GetAsync("/sites/site-a")).Body;
        Assert.Contains("id=\"product-mug\"", page, StringComparison.Ordinal);
        Assert.Contains("Majority Mug added", Bar(page), StringComparison.Ordinal);
        await host.PostAsync("/sites/site-a/cart", ("action", "set"), ("product", "mug"), ("quantity", "3"));
        Assert.Contains("Majority Mug: now 3", Bar((await host.GetAsync("/")).Body), StringComparison.Ordinal);
        await host.PostAsync("/sites/site-a/cart", ("action", "remove"), ("product", "mug"));
        Assert.Contains("Majority Mug removed", Bar((await host.GetAsync("/")).Body), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Order_Placed_IsNamedAndItsLineMarkedForWhoPlacedItOnly()
    {
        using var redis = new RedisServer();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        await host.PostAsync("/sites/site-a/cart", ("action", "add"), ("product", "mug"));
        await host.PostAsync("/sites/site-a/cart", ("action", "order"));
        var order = Assert.Single((await host.ShopAsync()).GetProperty("orders").EnumerateArray()).GetProperty("number").GetString();
        var page = (await host.GetAsync("/")).Body;
        Assert.Contains($"Order <code>{order}</code> placed", Bar(page), StringComparison.Ordinal);
        Assert.Matches($"""<code>{order}</code>\s*<b class="yours">Your order</b>""", page);
        using var other = new HttpClient { BaseAddress = host.Client.BaseAddress };
        var theirs = await other.GetStringAsync(new Uri("/", UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.Matches($@"<code>{order}</code>\s*<span", theirs);
    }

    [Theory]
    [InlineData("r1:a:mug:1", "", 10, "Add")]
    [InlineData("r1:a:mug:1", "", 11, null)]
    [InlineData("r1:o", "|mug:1", 60, "Order")]
    [InlineData("r1:o", "|mug:1", 61, null)]
    public void Change_AfterAWhile_IsNoNews(string field, string lines, int seconds, string? kind)
    {
        var log = CartLog.Read([new(field, Noon.ToUnixTimeMilliseconds() + lines)]);
        Assert.Equal(kind, RecentCartChange.Of(log, "cart", Noon.AddSeconds(seconds))?.Kind.ToString());
    }

    [Fact]
    public void Cart_FoldedAndLeftAlone_HasNoNews() =>
        Assert.Null(RecentCartChange.Of(CartLog.Read([new($"base:{Noon.ToUnixTimeMilliseconds()}", "mug:1")]), "cart", Noon));

    [Fact]
    public async Task Product_AddedByABrowserWithoutCookies_IsNotSaidToBeInTheCart()
    {
        using var redis = new RedisServer();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        using var handler = new SocketsHttpHandler { UseCookies = false };
        using var browser = new HttpClient(handler) { BaseAddress = host.Client.BaseAddress };
        using var form = new FormUrlEncodedContent([new("product", "mug")]);
        using var page = await browser.PostAsync(new Uri("/sites/site-a/cart", UriKind.Relative), form, TestContext.Current.CancellationToken);
        Assert.Contains("your browser blocks cookies", Bar(await page.Content.ReadAsStringAsync(TestContext.Current.CancellationToken)), StringComparison.Ordinal);
        await host.GetAsync("/");
        Assert.DoesNotContain("blocks cookies", (await host.GetAsync("/?cookie=given")).Body, StringComparison.Ordinal);
    }

    private static string Bar(string page) => page[page.IndexOf("id=\"cart-bar\"", StringComparison.Ordinal)..];
}
