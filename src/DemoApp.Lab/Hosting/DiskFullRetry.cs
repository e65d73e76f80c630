using DemoApp.Lab.Controllers;

namespace DemoApp.Lab.Hosting;

/// <summary>Retries a step of the lab's start while the API server reports a full disk.</summary>
internal static class DiskFullRetry
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(1);

    /// <param name="work">Must be idempotent.</param>
    public static async Task RunAsync(Func<Task> work, TimeProvider time, CancellationToken ct)
    {
        while (true)
        {
            try
            {
                await work();
                return;
            }
            catch (Exception e) when (e.IsDiskFull())
            {
                await Task.Delay(RetryDelay, time, ct);
            }
        }
    }
}
