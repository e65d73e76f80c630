using Polly;
using StackExchange.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Sends one request, and throws if it gets no reply.</summary>
/// <param name="phone">The index of the caller's connection, for a client that has several.</param>
internal delegate Task ExperimentClient(int phone);

/// <summary>
/// The experiment's clients. This file is embedded, and the stage shows each slide's regions, with the lines that end in "new"
/// marked. Keep their lines short. A connect takes no cancellation token, so WaitAsync ends the wait for one.
/// </summary>
internal static class ExperimentClients
{
    /// <summary>Nobody writes this key, so a request changes nothing and reads nobody's data.</summary>
    private const string Key = "shop:experiment";

    public static ExperimentClient Defaults(Task<IDatabase> connected) => async _ =>
    {
        var db = await connected;
        #region defaults
        await db.Strings.GetAsync(Key); // new
        #endregion
    };

    public static ExperimentClient OneConnection(IReadOnlyList<Task<IDatabase>> connections)
    {
        var pipeline = new ResiliencePipelineBuilder().AddTimeout(TimeSpan.FromSeconds(1)).Build();
        return async phone => await pipeline.ExecuteAsync(async token =>
        {
            #region one-connection
            var db = await connections[phone].WaitAsync(token); // new
            await db.Strings.GetAsync(Key, cancellationToken: token);
            #endregion
        });
    }

    public static ExperimentClient Hedging(IReadOnlyList<Task<IDatabase>> all)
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
            // The first attempt takes the phone's own connection, as on the slide before.
            var connections = Enumerable.Range(phone, 4).Select(index => all[index % all.Count]).ToArray();
            #region hedging
            var next = 0;
            await pipeline.ExecuteAsync(async token =>
            {
                var db = await connections[next++].WaitAsync(token); // new
                return await db.Strings.GetAsync(Key, cancellationToken: token);
            });
            #endregion
        };
    }
}
