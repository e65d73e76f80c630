using StackExchange.Redis;

internal sealed class LeaveReplica(IConnectionMultiplexer redis) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (redis.GetServers() is [{ IsConnected: true, IsReplica: true } server])
            {
                // QUIT closes the connection, and the client connects again. If QUIT fails, the next tick repeats it.
                await ((Task)server.ExecuteAsync("QUIT")).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }
}
