using System.Globalization;
using System.Threading.Channels;
using DemoApp.EndToEnd.Running;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.EndToEnd.Stories.Libraries;

/// <summary>ASP.NET Core applications of two replicas, whose keys and messages go through testdb.</summary>
[Collection(Labs.Clients)]
[FullTier("It takes other people's libraries through an outage.")]
public sealed class AspNetCoreTests(SharedLab shared) : SharedLabTests(shared)
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task KeysAndMessages_OfTwoReplicas_MeetBeforeABreakAndAfterItsRepair()
    {
        var port = Lab.TestdbPorts[0].ToString(CultureInfo.InvariantCulture);
        await using var one = await ReplicaAsync(port);
        var secret = one.Services.GetDataProtectionProvider().CreateProtector("cookies").Protect("ada");
        await using var other = await ReplicaAsync(port);
        Assert.Equal("ada", other.Services.GetDataProtectionProvider().CreateProtector("cookies").Unprotect(secret));

        await using var listener = new HubConnectionBuilder().WithUrl(new Uri(new Uri(other.Urls.Single()), "/room")).Build();
        var heard = Channel.CreateUnbounded<string>();
        listener.On<string>("said", word => heard.Writer.TryWrite(word));
        await listener.StartAsync(Ct);
        var hub = one.Services.GetRequiredService<IHubContext<Room>>();
        await HearsAsync("hello");

        await Lab.DoAsync("""{"kind":"break","clusters":["demo-clustera"]}""");
        await Assert.ThrowsAnyAsync<Exception>(() => hub.Clients.All.SendAsync("said", "lost", Ct));
        await Lab.DoAsync("""{"kind":"repair","cluster":"demo-clustera"}""");

        await HearsAsync("again");

        // A subscription is there some time after its connection: so it is said until it is heard.
        Task HearsAsync(string word) => Until.SeenAsync(word, async () =>
        {
            try
            {
                await hub.Clients.All.SendAsync("said", word, Ct);
            }
            catch (Exception e) when (e is RedisException or TimeoutException)
            {
                return null;
            }
            await Task.Delay(100, Ct);
            return heard.Reader.TryRead(out var said) ? said : null;
        }, said => said == word);
    }

    private static async Task<WebApplication> ReplicaAsync(string port)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        var redis = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{port},abortConnect=false,asyncTimeout=3000,syncTimeout=3000");
        builder.Services.AddDataProtection().SetApplicationName("shop").PersistKeysToStackExchangeRedis(redis, "aspnet:keys");
        builder.Services.AddSignalR().AddStackExchangeRedis(options => options.ConnectionFactory = _ => Task.FromResult<IConnectionMultiplexer>(redis));
        var app = builder.Build();
        app.MapHub<Room>("/room");
        await app.StartAsync(Ct);
        return app;
    }

    internal sealed class Room : Hub;
}
