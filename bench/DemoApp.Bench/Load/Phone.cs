using System.Net;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Load;

/// <summary>One attendee's browser on plain HTTP, with its own connection and cookies. Any error fails the measurement.</summary>
internal sealed class Phone : IDisposable
{
    private readonly HttpClient http;

    public Phone(Uri shop)
    {
        var cookies = new CookieContainer();
        cookies.Add(shop, new Cookie("cart", $"{Guid.NewGuid():N}"));
        http = new(new SocketsHttpHandler { AllowAutoRedirect = false, CookieContainer = cookies }) { BaseAddress = shop };
        http.DefaultRequestHeaders.Add("Accept-Encoding", "gzip, deflate");
    }

    /// <returns>The size of the page as it was sent.</returns>
    public async Task<int> RefreshAsync(CancellationToken ct) => (await http.GetByteArrayAsync("/", ct)).Length;

    /// <summary>Sends a form as DemoApp's script does, and then gets the page. The other shops ignore the header, and redirect.</summary>
    public async Task TapAsync(string action, string product, CancellationToken ct)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/sites/{Servers.Site}/cart")
        {
            Content = SteadyLoad.CartForm(action, product),
            Headers = { { "Prefer", "return=representation" } },
        };
        using var response = await http.SendAsync(request, ct);
        if ((int)response.StatusCode >= 400)
        {
            throw new HttpRequestException($"{http.BaseAddress} answered {(int)response.StatusCode} to '{action}'.");
        }
        await RefreshAsync(ct);
    }

    public async Task FillCartAsync(CancellationToken ct)
    {
        foreach (var product in (string[])["mug", "lamp", "clock"])
        {
            await TapAsync("set", product, ct);
        }
    }

    /// <summary>Places as many orders as a page lists, so that every shop has the same to show.</summary>
    public async Task PlaceOrdersAsync(CancellationToken ct)
    {
        for (var order = 0; order < 5; order++)
        {
            await TapAsync("set", "mug", ct);
            await TapAsync("order", "", ct);
        }
    }

    public void Dispose() => http.Dispose();
}
