using DemoApp.Lab.KubeApi.Store;

namespace DemoApp.Lab.KubeApi.Upkeep;

/// <summary>Retries the server's own writes until the disk accepts them, because no client would retry these.</summary>
internal static class DiskErrorRetry
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(500);

    /// <param name="work">Must be idempotent.</param>
    /// <param name="ct">Ends the retries.</param>
    /// <exception cref="ApiError">The write failed for another reason.</exception>
    public static async Task RunAsync(Action work, TimeProvider time, CancellationToken ct)
    {
        while (true)
        {
            try
            {
                work();
                return;
            }
            catch (ApiError error) when (error.IsOfDisk)
            {
                await Task.Delay(RetryDelay, time, ct);
            }
        }
    }
}
