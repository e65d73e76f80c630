using System.Net;
using System.Text.Json.Nodes;

namespace DemoApp.EndToEnd.Shop;

/// <summary>
/// One attendee with one cookie jar, who keeps a model of their cart. A request without a successful response may or may not have taken
/// effect, so the model is a range.
/// </summary>
internal abstract class Shopper : IDisposable
{
    private readonly HttpClient http;

    protected Shopper(string name, Uri address, Random random, History history)
    {
        (Name, Random, History) = (name, random, history);
        var handler = new SocketsHttpHandler { AllowAutoRedirect = false };
        handler.CookieContainer.Add(address, new Cookie("cart", Guid.NewGuid().ToString("N"), "/"));
        http = new(handler) { BaseAddress = address };
        Site = AnySite();
    }

    protected string Name { get; }

    protected Random Random { get; }

    protected History History { get; }

    /// <summary>Attendees stay at a site for a while, and then try the other.</summary>
    protected string Site { get; private set; }

    public async Task RunAsync(CancellationToken stop)
    {
        // Some carts begin during a fault.
        await Task.Delay(Random.Next(2) * Random.Next(2000), CancellationToken.None);
        var mobility = Random.Next(2) == 0 ? 4 : 25;
        while (!stop.IsCancellationRequested)
        {
            if (Random.Next(mobility) == 0)
            {
                Site = AnySite();
            }
            await ActAsync();
            await Task.Delay(Random.Next(20, 150), CancellationToken.None);
        }
    }

    /// <summary>Returns the page as JSON, or null if the request failed.</summary>
    public async Task<JsonNode?> LookAsync(string site)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, $"/api/v1/sites/{site}/shop");
        if (await SendAsync(request, $"look at {site}") is not { } body)
        {
            return null;
        }
        var page = JsonNode.Parse(body)!;
        History.Add(Name, $"sees {page["writes"]!["here"]} of {page["writes"]!["acknowledged"]} writes, and {Describe(page)}");
        return page;
    }

    /// <param name="page">A page after the clusters have converged.</param>
    /// <param name="orders">The quantity and total of every order of the run.</param>
    public abstract void CheckEnd(JsonNode page, IReadOnlyList<(int Quantity, int Total)> orders);

    public void Dispose() => http.Dispose();

    protected static bool SaysAllAreHere(JsonNode page) => (long)page["writes"]!["here"]! == (long)page["writes"]!["acknowledged"]!;

    protected static int QuantityOf(JsonNode page, string product) =>
        page["cart"]!["lines"]!.AsArray().Where(line => (string)line!["product"]! == product).Sum(line => (int)line!["quantity"]!);

    protected abstract Task ActAsync();

    protected string AnySite() => Nemesis.Sites[Random.Next(2)];

    protected async Task<bool> PostAsync(string site, string form)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/sites/{site}/cart");
        request.Content = new StringContent(form, null, "application/x-www-form-urlencoded");
        return await SendAsync(request, $"{form} at {site}") is not null;
    }

    /// <returns>The body, or null if the request failed.</returns>
    protected async Task<string?> SendAsync(HttpRequestMessage request, string what)
    {
        History.Add(Name, $"sends {what}");
        using var response = await http.SendAsync(request);
        var body = await response.Content.ReadAsStringAsync();
        History.Add(Name, $"gets {(int)response.StatusCode} for {what}");
        if (response.StatusCode is HttpStatusCode.OK or HttpStatusCode.SeeOther)
        {
            return body;
        }
        // Only an outage may fail a request.
        return body.Contains("NotReachable", StringComparison.Ordinal) || body.Contains("NoAnswer", StringComparison.Ordinal)
            ? null : throw new InvalidOperationException($"{Name}: {what}: {(int)response.StatusCode} {body}");
    }

    private static string Describe(JsonNode page) =>
        $"[{string.Join(", ", page["cart"]!["lines"]!.AsArray().Select(line => $"{line!["quantity"]} {line["product"]}"))}]";
}
