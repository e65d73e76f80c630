using Polly;
using StackExchange.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Sends one request, and throws if it gets no reply.</summary>
/// <param name="phone">The index of the caller's connection, for a client that has several.</param>
internal delegate Task ExperimentClient(int phone);

/// <summary>
/// The experiment's four clients. This file is embedded, and the stage shows each slide's regions, with the line that ends in "new"
/// marked. Keep their lines short. StackExchange.Redis takes no cancellation token, so a timeout only works through WaitAsync.
/// </summary>
internal static class ExperimentClients
{
    /// <summary>Nobody writes this key, so a request changes nothing and reads nobody's data.</summary>
    private const string Key = "shop:experiment";

    public static ExperimentClient Defaults(Task<IDatabase> connected) => async _ =>
    {
        var database = await connected;
        #region defaults
        await database.StringGetAsync(Key); // new
        #endregion
    };

    public static ExperimentClient Timeout(Task<IDatabase> connected)
    {
        #region timeout
        var pipeline = new ResiliencePipelineBuilder()
            .AddTimeout(TimeSpan.FromSeconds(1)) // new
            .Build();
        #endregion
        return async _ =>
        {
            // A replica that has started during the outage is still connecting.
            var database = await pipeline.ExecuteAsync(async token => await connected.WaitAsync(token));
            #region timeout
            await pipeline.ExecuteAsync(async token =>
                await database.StringGetAsync(Key).WaitAsync(token));
            #endregion
        };
    }

    public static ExperimentClient OneConnection(IReadOnlyList<Task<IDatabase>> connections)
    {
        var pipeline = new ResiliencePipelineBuilder().AddTimeout(TimeSpan.FromSeconds(1)).Build();
        return async phone => await pipeline.ExecuteAsync(async token =>
        {
            #region one-connection
            var database = await connections[phone].WaitAsync(token); // new
            await database.StringGetAsync(Key).WaitAsync(token);
            #endregion
        });
    }

    public static ExperimentClient Hedging(IReadOnlyList<Task<IDatabase>> connections)
    {
        #region hedging
        var delay = TimeSpan.FromMilliseconds(200);
        var pipeline = new ResiliencePipelineBuilder<RedisValue>()
            .AddTimeout(TimeSpan.FromSeconds(1))
            .AddHedging(new() { Delay = delay, MaxHedgedAttempts = 3 }) // new
            .Build();
        #endregion
        return async phone =>
        {
            var attempts = 0;
            await pipeline.ExecuteAsync(async token =>
            {
                var next = phone + Interlocked.Increment(ref attempts) - 1;
                var database = await connections[next % connections.Count].WaitAsync(token);
                return await database.StringGetAsync(Key).WaitAsync(token);
            });
        };
    }
}
