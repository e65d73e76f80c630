using StackExchange.Redis;

namespace DemoApp.Features.TakeHome;

/// <summary>The page to take home shows these regions, and the tests run them. This file is embedded, so keep their lines short.</summary>
internal static class OneRedis
{
    public static async Task<IDatabase> ConnectAsync(string address)
    {
        #region options
        var options = ConfigurationOptions.Parse(address);
        options.SyncTimeout = options.AsyncTimeout = 400; // new
        options.HeartbeatInterval = TimeSpan.FromMilliseconds(100);
        options.ReconnectRetryPolicy = new LinearRetry(500);
        options.ConnectRetry = 1;
        options.ConnectTimeout = 1000;
        options.AbortOnConnectFail = false;
        var redis = await ConnectionMultiplexer.ConnectAsync(options);
        var db = redis.GetDatabase();
        #endregion
        return db;
    }

    public static async Task PingAsync(IDatabase db)
    {
        #region ping
        using var timeout = new CancellationTokenSource(1000);
        await db.PingAsync(cancellationToken: timeout.Token); // new
        #endregion
    }
}
