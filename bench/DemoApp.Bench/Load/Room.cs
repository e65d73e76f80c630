using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Load;

/// <summary>A talk's phones, all behind one address, and each with its page's feed.</summary>
internal sealed class Room : IAsyncDisposable
{
    /// <summary>The setting with which the lab believes the phones' address.</summary>
    public const string TrustsProxy = "--ForwardedHeaders:KnownProxies:0=127.0.0.1";

    /// <summary>The stage's poll, as in wwwroot/js/stage/stage.js.</summary>
    public const string StagePoll = "/api/v1/audience?tiles=400";

    /// <summary>Loopback is exempt from most limits, so the phones name this address, as a proxy in front of the lab would.</summary>
    private const string Address = "203.0.113.7";

    private readonly Uri shop;
    private readonly Disposables<HubClient> feeds;

    /// <param name="received">Gets each message of every phone's feed.</param>
    public Room(int size, Uri shop, Action<long, ReadOnlyMemory<byte>> received)
    {
        this.shop = shop;
        Phones = [.. Enumerable.Range(0, size).Select(_ => new Phone(shop, Address))];
        feeds = new(Phones.Select(_ => new HubClient(received, Address)));
    }

    public Phone[] Phones { get; }

    /// <returns>The talk's address in the API.</returns>
    public static async Task<string> StartTalkAsync(Lab lab, HttpClient presenter, CancellationToken ct)
    {
        await lab.Server.WaitUntilAsync("healthy clusters", () => AreHealthyAsync(presenter, ct), ct);
        var talk = new { kind = "story", pause = "next", slides = true };
        using var response = await presenter.PostAsJsonAsync("/api/v1/operations", talk, ct);
        return $"{response.EnsureSuccessStatusCode().Headers.Location}";
    }

    /// <summary>Shows the slide as soon as the talk lists it.</summary>
    public static Task ShowSlideAsync(Lab lab, HttpClient presenter, string talk, string slide, CancellationToken ct) =>
        lab.Server.WaitUntilAsync($"the slide {slide}", async () =>
        {
            await Runs.WaitAsync(0.1, ct);
            using var response = await presenter.PostAsync($"{talk}/slides/{slide}", null, ct);
            return response.IsSuccessStatusCode;
        }, ct);

    /// <summary>Opens the shop and its feed on every phone.</summary>
    public Task ArriveAsync(CancellationToken ct) =>
        Parallel.ForAsync(0, Phones.Length, new ParallelOptions { MaxDegreeOfParallelism = 16, CancellationToken = ct }, async (n, token) =>
        {
            await Phones[n].RefreshAsync(token);
            await feeds.All[n].StartAsync(shop, ct);
        });

    public async ValueTask DisposeAsync()
    {
        Array.ForEach(Phones, phone => phone.Dispose());
        await feeds.DisposeAsync();
    }

    private static async Task<bool> AreHealthyAsync(HttpClient presenter, CancellationToken ct) =>
        (await presenter.GetFromJsonAsync<JsonArray>("/api/v1/clusters", ct))!.All(cluster => $"{cluster!["health"]}" == "Healthy");
}
