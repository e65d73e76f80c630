namespace DemoApp.Kubernetes.Chaos;

/// <summary>Polls whether the role allows creating faults, so that they are offered only where they can start.</summary>
internal sealed class ChaosPermission(ClusterApi api, TimeProvider time, Action<bool> report)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(5);

    public async Task RunAsync(CancellationToken ct)
    {
        while (!ct.IsCancellationRequested)
        {
            using var attempt = api.Client.CancelOnReconnect(ct);
            var allowed = await ReviewAsync(attempt.Token);
            if (allowed is { } known)
            {
                report(known);
            }
            await Task.Delay(allowed is null ? RetryInterval : PollInterval, time, attempt.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<bool?> ReviewAsync(CancellationToken ct)
    {
        try
        {
            return (await api.Access.AskAsync(ChaosCommands.Create, fresh: true, ct)).Allowed;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // The cluster's probe reports connection and credential errors, so this loop only retries.
            return null;
        }
    }
}
