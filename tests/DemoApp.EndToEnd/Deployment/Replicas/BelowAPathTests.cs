using System.Net;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Deployment.Replicas;

/// <summary>The whole program below a path of somebody else's host, behind nginx.</summary>
public sealed class BelowAPathTests(BelowAPathTests.LabBelowAPath shared)
    : SharedLabTests(shared), IClassFixture<BelowAPathTests.LabBelowAPath>
{
    /// <summary>
    /// A slash behind the address has nginx take the prefix away. By default it sends its upstream's name as Host: then the live feed comes
    /// by server-sent events, because a browser vouches for no WebSocket.
    /// </summary>
    [Theory]
    [InlineData("", "")]
    [InlineData("/", "proxy_set_header Host $http_host;")]
    public async Task Program_OfferedBelowAPath_ShopsSignsInAndOperates(string slash, string host)
    {
        await using var nginx = await Nginx.StartAsync(
            $$"""location /demo/ { proxy_pass http://127.0.0.1:{{Lab.Address.Port}}{{slash}}; proxy_http_version 1.1; {{host}} proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection $connection_upgrade; }""",
            "/demo/livez");
        var browsers = await BrowsersAsync();

        // A browser that has a file asks whether it is still the same.
        using var first = await Lab.Http.GetAsync(new Uri(nginx.Address, "/demo/css/base.css"), TestContext.Current.CancellationToken);
        using var known = new HttpRequestMessage(HttpMethod.Get, new Uri(nginx.Address, "/demo/css/base.css")) { Headers = { IfNoneMatch = { first.Headers.ETag! } } };
        using var same = await Lab.Http.SendAsync(known, TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.NotModified, same.StatusCode);

        var shop = await browsers.OpenAsync(new Uri(nginx.Address, "/demo/").ToString(), 390, 844);
        await shop.GetByRole(AriaRole.Button, new() { Name = "Add Majority Mug" }).ClickAsync();
        await Expect(shop.Locator("#cart")).ToContainTextAsync("1 item");
        Assert.StartsWith("/demo/", new Uri(shop.Url).AbsolutePath, StringComparison.Ordinal);

        var console = await browsers.OpenAsync(new Uri(nginx.Address, "/demo/admin/sign-in").ToString());
        await console.GetByLabel("Passcode").FillAsync(DemoProgram.Passcode);
        await console.Keyboard.PressAsync("Enter");
        await console.DatabaseIsAsync("Serving");
        await console.OpenFormAsync("Break");
        await console.GetByLabel("Silent database").CheckAsync();
        await Browsers.PressAsync(console, "Inject the fault into demo-clustera");
        await Until.SeenAsync("504", async () => (await shop.ReloadAsync())!.Status, status => status == 504);
        await Expect(shop.Locator("main")).ToContainTextAsync("504");

        var stage = await browsers.OpenAsync(new Uri(nginx.Address, "/demo/stage").ToString(), 1920, 1080);
        await Expect(stage.Locator("#act")).ToHaveTextAsync("Network fault");

        // Nobody reloads: the fail page returns to the shop by itself.
        await Lab.DoAsync(Requests.Reset);
        await Expect(shop.Locator("#state")).ToHaveTextAsync("Serving");
        if (host.Length > 0)
        {
            browsers.AssertNoComplaints();
        }
    }

    public sealed class LabBelowAPath : SharedLab
    {
        protected override string[] Settings => ["--Hosting:PathBase=/demo"];
    }
}
