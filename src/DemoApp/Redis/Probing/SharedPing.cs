using DemoApp.Redis.Connections;

namespace DemoApp.Redis.Probing;

/// <summary>
/// Lets the probers of a database that is down share their PINGs, because each new port-forward costs the node a TLS handshake. Nobody
/// waits for a turn: a prober that asks soon after another one gets the result of that PING.
/// </summary>
/// <param name="send">Sends one PING on a new connection, and ends within the timeout.</param>
internal sealed class SharedPing(Func<Task<PingResult>> send, TimeSpan timeout, TimeProvider time)
{
    /// <summary>The limit is three port-forwards a second, and the Redis library's own reconnects take about one of them.</summary>
    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(600);

    private readonly Lock gate = new();
    private Task<PingResult>? latest;
    private long sentAt;
    private volatile bool isDown;

    public TimeSpan Timeout => timeout;

    public static SharedPing Create(TestdbAccess access, TestdbOptions options, TimeProvider time) => new(
        () => RawPing.SendCommandAsync(["PING"], access, null, options.ProbeLimit, time, CancellationToken.None), options.ProbeLimit, time);

    /// <param name="cancellationToken">Ends only this wait, because others may wait for the same PING.</param>
    public Task<PingResult> SendAsync(CancellationToken cancellationToken)
    {
        lock (gate)
        {
            if (latest is null || !isDown || time.GetElapsedTime(sentAt) >= MinInterval)
            {
                sentAt = time.GetTimestamp();
                latest = SendNewAsync();
            }
            return latest.WaitAsync(cancellationToken);
        }
    }

    private async Task<PingResult> SendNewAsync()
    {
        var result = await send();
        isDown = !result.IsServing;
        return result;
    }
}
