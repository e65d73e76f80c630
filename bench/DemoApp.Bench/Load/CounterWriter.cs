using System.Globalization;

namespace DemoApp.Bench.Load;

/// <summary>
/// Sends pipelines of INCR as fast as they are answered, and records how many of each were acknowledged. Every pipeline has a key of
/// its own. With one shared counter, unanswered increments could hide lost or doubled ones.
/// </summary>
internal sealed class CounterWriter(string name, int port)
{
    private const int Pipeline = 32;
    private readonly List<int> acknowledged = [];

    public long Acknowledged => acknowledged.Sum(count => (long)count);

    public async Task RunAsync(Task until)
    {
        while (!until.IsCompleted)
        {
            try
            {
                using var connecting = new CancellationTokenSource(TimeSpan.FromSeconds(1));
                await using var client = await RespClient.ConnectAsync(port, connecting.Token);
                while (!until.IsCompleted)
                {
                    await WritePipelineAsync(client);
                }
            }
            catch (Exception e) when (RespClient.IsFailure(e))
            {
                await Runs.WaitAsync(0.02, CancellationToken.None);
            }
        }
    }

    /// <summary>Counts the acknowledged increments that a database lacks, and those it has beyond what was sent.</summary>
    public async Task<long> CountErrorsAsync(int database, CancellationToken ct)
    {
        await using var client = await RespClient.ConnectAsync(database, ct);
        var errors = 0L;
        foreach (var pipelines in Enumerable.Range(0, acknowledged.Count).Chunk(1000))
        {
            var values = (await client.AskAsync(ct, ["MGET", .. pipelines.Select(Key)])).Split('\n');
            foreach (var (i, pipeline) in pipelines.Index())
            {
                var count = values[i].Length == 0 ? 0 : long.Parse(values[i], CultureInfo.InvariantCulture);
                errors += Math.Max(0, acknowledged[pipeline] - count) + Math.Max(0, count - Pipeline);
            }
        }
        return errors;
    }

    private async Task WritePipelineAsync(RespClient client)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(1));
        string[] command = ["INCR", Key(acknowledged.Count)];
        acknowledged.Add(0);
        await client.SendAsync(Enumerable.Repeat(command, Pipeline), timeout.Token);
        while (acknowledged[^1] < Pipeline)
        {
            await client.ReceiveAsync(timeout.Token);
            acknowledged[^1]++;
        }
    }

    private string Key(int pipeline) => $"{name}:{pipeline}";
}
