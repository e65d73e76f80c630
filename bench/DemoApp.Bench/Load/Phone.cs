using System.Net;
using System.Net.Http.Json;
using System.Text.RegularExpressions;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Load;

/// <summary>One attendee's browser on plain HTTP, with its own connection and cookies. Any error fails the measurement.</summary>
internal sealed partial class Phone : IDisposable
{
    private readonly HttpClient http;

    /// <param name="forwardedFor">The address that a proxy would report for the phone.</param>
    public Phone(Uri shop, string? forwardedFor = null)
    {
        var cookies = new CookieContainer();
        cookies.Add(shop, new Cookie("cart", $"{Guid.NewGuid():N}"));
        http = new(new SocketsHttpHandler { AllowAutoRedirect = false, CookieContainer = cookies }) { BaseAddress = shop };
        http.DefaultRequestHeaders.Add("Accept-Encoding", "gzip, deflate");
        if (forwardedFor is not null)
        {
            http.DefaultRequestHeaders.Add("X-Forwarded-For", forwardedFor);
        }
    }

    /// <returns>The size of the page as it was sent.</returns>
    public async Task<int> RefreshAsync(CancellationToken ct) => (await http.GetByteArrayAsync("/", ct)).Length;

    /// <summary>Sends a form as DemoApp's script does, and then gets the page. The other shops ignore the header, and redirect.</summary>
    public Task TapAsync(string action, string product, CancellationToken ct) => SendAsync(SteadyLoad.CartForm(action, product), ct);

    private async Task SendAsync(FormUrlEncodedContent form, CancellationToken ct)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/sites/{Servers.Site}/cart")
        {
            Content = form,
            Headers = { { "Prefer", "return=representation" } },
        };
        using var response = await http.SendAsync(request, ct);
        if ((int)response.StatusCode >= 400)
        {
            throw new HttpRequestException($"{http.BaseAddress} answered {(int)response.StatusCode} to a form.");
        }
        await RefreshAsync(ct);
    }

    /// <summary>Answers the room's question as the page's script does. A refusal is returned, and not thrown.</summary>
    public Task<HttpStatusCode> AnswerAsync(string question, string answer, CancellationToken ct) =>
        PostAsync($"/api/v1/predictions/{question}", JsonContent.Create(new { answer }), ct);

    /// <summary>Sends one request of the experiment in the same way.</summary>
    public Task<HttpStatusCode> TakePartAsync(CancellationToken ct) => PostAsync("/api/v1/experiment", content: null, ct);

    private async Task<HttpStatusCode> PostAsync(string path, HttpContent? content, CancellationToken ct)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path)
        {
            Content = content,
            Headers = { { "Origin", http.BaseAddress!.GetLeftPart(UriPartial.Authority) } },
        };
        using var response = await http.SendAsync(request, ct);
        return response.StatusCode;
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
            using var request = new HttpRequestMessage(HttpMethod.Get, "/") { Headers = { { "Accept-Encoding", "identity" } } };
            using var page = await http.SendAsync(request, ct);
            var version = CartVersion().Match(await page.Content.ReadAsStringAsync(ct)).Groups[1].Value;
            await SendAsync(new([new("action", "order"), new("cart", version)]), ct);
        }
    }

    public void Dispose() => http.Dispose();

    [GeneratedRegex("name=\"cart\" value=\"(\\w+)\"")]
    private static partial Regex CartVersion();
}
