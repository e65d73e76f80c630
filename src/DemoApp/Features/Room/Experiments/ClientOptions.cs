using StackExchange.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>
/// The options that the lesson recommends. This file is embedded: the page to take home joins the regions "options", and two slides
/// show their own region without its comments. Keep the lines short, because the page is read on a phone.
/// </summary>
internal static class ClientOptions
{
    public static ConfigurationOptions Parse(string address)
    {
        #region options
        var options = ConfigurationOptions.Parse(address);
        #endregion
        Apply(options);
        return options;
    }

    public static void Apply(ConfigurationOptions options)
    {
        #region options
        #region timeout
        // A call waits 5 s by default.
        options.SyncTimeout = options.AsyncTimeout = 400; // new
        // Each heartbeat checks for timeouts.
        options.HeartbeatInterval = TimeSpan.FromMilliseconds(100);
        #endregion
        #region reconnect
        // Give up a silent connect after 1 s.
        options.ConnectTimeout = 1000; // new
        // Try again soon, however long it takes.
        options.ReconnectRetryPolicy = new LinearRetry(500);
        #endregion
        // Wait for one attempt at the start.
        options.ConnectRetry = 1;
        // Start even while Redis is down.
        options.AbortOnConnectFail = false;
        #endregion
    }

    public static async Task<IDatabase> ConnectAsync(ConfigurationOptions options)
    {
        #region options
        // Connect once, and share the client.
        var redis = await ConnectionMultiplexer.ConnectAsync(options);
        var db = redis.GetDatabase();
        #endregion
        return db;
    }
}
