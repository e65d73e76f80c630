using StackExchange.Redis;

namespace DemoApp.Features.TakeHome;

/// <summary>The page to take home shows these regions, and the tests run them. This file is embedded, so keep their lines short.</summary>
internal static class OneRedis
{
    public static async Task PingAsync(IDatabase db)
    {
        #region ping
        using var timeout = new CancellationTokenSource(1000);
        await db.PingAsync(cancellationToken: timeout.Token); // new
        #endregion
    }
}
