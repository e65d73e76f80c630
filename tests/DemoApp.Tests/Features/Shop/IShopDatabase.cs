using StackExchange.Redis;

namespace DemoApp.Tests.Features.Shop;

/// <summary>An empty database for one test. The quick tier runs the shop's tests on testdb, and the CI tier also on redis-server.</summary>
public interface IShopDatabase : IAsyncDisposable
{
    int Port { get; }
}

internal static class ShopDatabaseExtensions
{
    /// <summary>Connects a client beside the application's own.</summary>
    public static Task<ConnectionMultiplexer> ConnectAsync(this IShopDatabase database) => ConnectionMultiplexer.ConnectAsync(
        new ConfigurationOptions
        {
            EndPoints = { { "127.0.0.1", database.Port } },
            AbortOnConnectFail = false,
            AllowAdmin = true,
            SyncTimeout = (int)Until.Timeout.TotalMilliseconds,
        });
}
