using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using DemoApp.Features.Applications;
using DemoApp.Features.Audience;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Phones;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Shop;
using DemoApp.Features.Shop.Writes;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Redis;
using DemoApp.Redis.Probing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Xunit;

namespace DemoApp.Tests.Features.Shop;

/// <summary>The shop, testdb and the failures on Kestrel, with nothing else of the application.</summary>
internal sealed partial class ShopHost : IAsyncDisposable
{
    /// <summary>A setting of this host only. It names the demo for the <see cref="CookieKey"/>.</summary>
    public const string DemoSetting = "Demo";

    /// <summary>A setting of this host only. With true, the shop takes its keys for its own without a check, as in the lab.</summary>
    public const string LabSetting = "IsLab";

    private readonly WebApplication app;
    private readonly SocketsHttpHandler handler = new() { AllowAutoRedirect = false };

    private ShopHost(WebApplication app)
    {
        this.app = app;
        Client = new HttpClient(handler) { BaseAddress = new Uri(app.Urls.First()) };
    }

    public HttpClient Client { get; }

    /// <summary>Of the one attendee; to be set before the first request.</summary>
    public CookieContainer Cookies
    {
        get => handler.CookieContainer;
        set => handler.CookieContainer = value;
    }

    /// <summary>Stands in for the closing screen, which this host does not have.</summary>
    public bool HasTakeaways { get; set; }

    public IServiceProvider Services => app.Services;

    public TestdbMonitor Monitor => app.Services.GetRequiredService<TestdbMonitor>();

    public EndpointProbes Endpoints => app.Services.GetRequiredService<EndpointProbes>();

    public AudienceSnapshot Audience => app.Services.GetRequiredService<AudienceView>().Current;

    public long CheckedWrites => app.Services.GetRequiredService<AudienceView>().CountChecked(since: default).Total;

    public RoomNotice Notice => app.Services.GetRequiredService<RoomNotice>();

    public WriteCheck WriteCheck => ActivatorUtilities.CreateInstance<WriteCheck>(app.Services);

    public ShopCleanup Cleanup => app.Services.GetRequiredService<ShopCleanup>();

    public TestdbSites Sites => app.Services.GetRequiredService<TestdbSites>();

    public TestdbSite Site => Sites.Home;

    public static async Task<ShopHost> StartAsync(int port, params (string Key, string? Value)[] settings)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Logging.ClearProviders();
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.Configuration.AddInMemoryCollection([
            new("Clusters:0:Name", "site-a"), new("Clusters:0:Testdb", $"127.0.0.1:{port}"),
            new("Clusters:1:Name", "site-b"), new("Clusters:1:Testdb", $"127.0.0.1:{port}")]);
        builder.Configuration.AddCommandLine(GenerousLimits.Arguments);
        builder.Configuration.AddInMemoryCollection(settings.Select(s => KeyValuePair.Create(s.Key, s.Value)));
        builder.Services.AddRouting().AddSingleton<TimeProvider, ShiftedClock>();
        builder.Services.AddApplications();
        builder.Services.AddSingleton(new CookieKey("a secret of all replicas", builder.Configuration[DemoSetting] ?? "the first lab"));
        builder.Services.AddAudience(builder.Configuration).AddShop(builder.Configuration).AddTestdb(builder.Configuration).AddFailures();
        ShopHost? host = null;
        AddRoomCard(builder.Services, () => host!.HasTakeaways);
        var isLab = builder.Configuration.GetValue<bool>(LabSetting);
        builder.Services.Configure<TestdbOptions>(options => options.FixedKeys = isLab ? [] : ShopKeys.Fixed);
        var app = builder.Build();
        app.UseSecurityHeaders();
        app.UseFailures();
        app.UseHeadRequests();
        app.UseRouting();
        app.MapShop();
        app.MapAnswers();
        app.MapGet("/mistake", (Func<string>)(() => throw new InvalidOperationException("a secret")));
        await app.StartAsync(TestContext.Current.CancellationToken);
        host = new ShopHost(app);
        return host;
    }

    /// <summary>Started, and testdb has answered both sites.</summary>
    public static async Task<ShopHost> ServingAsync(int port, params (string Key, string? Value)[] settings)
    {
        var host = await StartAsync(port, settings);
        await host.UntilAsync(TestdbStatus.Serving);
        await host.UntilAsync(TestdbStatus.Serving, "site-b");
        return host;
    }

    /// <summary>Moves the time of day forward, so that everything written so far is older. Timers are not affected.</summary>
    public void SkipTime(TimeSpan span) => ((ShiftedClock)app.Services.GetRequiredService<TimeProvider>()).Shift += span;

    /// <summary>Waits for what the prober observes, not for time to pass.</summary>
    public Task UntilAsync(TestdbStatus status, string site = "site-a") =>
        Until.SeenAsync($"{status} at {site}", () => Monitor[site], health => health.Status == status);

    public async Task<(HttpStatusCode Status, string Body, HttpResponseMessage Response)> GetAsync(string path, string accept = "text/html")
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Accept.ParseAdd(accept);
        var response = await Client.SendAsync(request, TestContext.Current.CancellationToken);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken), response);
    }

    /// <summary>The page as JSON.</summary>
    public async Task<JsonElement> ShopAsync(string site = "site-a") =>
        JsonElement.Parse((await GetAsync($"/api/v1/sites/{site}/shop", "application/json")).Body);

    public Task<HttpResponseMessage> PostAsync(string path, params (string Key, string Value)[] form) => Client.PostAsync(
        new Uri(path, UriKind.Relative),
        new FormUrlEncodedContent(form.Select(f => KeyValuePair.Create(f.Key, f.Value))),
        TestContext.Current.CancellationToken);

    /// <summary>Loads the page, and returns the cart's version from its order form.</summary>
    public async Task<string> ShownVersionAsync(string site = "site-a") => VersionOn((await GetAsync($"/sites/{site}")).Body);

    /// <param name="version">Without it, the page is loaded first.</param>
    public async Task<HttpResponseMessage> OrderAsync(string? version = null, string site = "site-a") =>
        await PostAsync($"/sites/{site}/cart", ("action", "order"), ("cart", version ?? await ShownVersionAsync(site)));

    public static string VersionOn(string page) => VersionField().Match(page).Groups[1].Value;

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await app.DisposeAsync();
    }

    private static void AddRoomCard(IServiceCollection services, Func<bool> hasTakeaways)
    {
        services.AddSingleton<RoomPredictions>().AddSingleton<ExperimentRunner>().AddSingleton<AttendeeAnswers>().AddSingleton<RoomCards>();
        services.AddSingleton(provider => RoomStatus.Unknown with
        {
            Card = (http, site) => provider.GetRequiredService<RoomCards>().Create(http, site, hasTakeaways()),
        });
    }

    [GeneratedRegex("name=\"cart\" value=\"(\\w+)\"")]
    private static partial Regex VersionField();

    private sealed class ShiftedClock : TimeProvider
    {
        public TimeSpan Shift { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Shift;
    }
}
