using System.Threading.Channels;

namespace DemoApp.Bench.Proxies;

/// <summary>Copies a stream as a network does: each chunk travels for its own time, and holds up no later one.</summary>
internal static class DelayedCopy
{
    /// <param name="arrival">Returns when the bytes reach the other side.</param>
    public static async Task RunAsync(Stream from, Stream to, Func<byte[], DateTimeOffset> arrival)
    {
        var underway = Channel.CreateUnbounded<(byte[] Bytes, DateTimeOffset At)>();
        _ = ReadAsync().ContinueWith(_ => underway.Writer.Complete(), TaskScheduler.Default);
        await foreach (var (bytes, at) in underway.Reader.ReadAllAsync())
        {
            var left = at - TimeProvider.System.GetUtcNow();
            if (left > TimeSpan.Zero)
            {
                await Task.Delay(left, TimeProvider.System);
            }
            await to.WriteAsync(bytes);
        }

        async Task ReadAsync()
        {
            var buffer = new byte[64 * 1024];
            while (await from.ReadAsync(buffer) is > 0 and var length)
            {
                var bytes = buffer[..length];
                underway.Writer.TryWrite((bytes, arrival(bytes)));
            }
        }
    }
}
