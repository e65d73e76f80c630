using DemoApp.Common;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>
/// Limits the clients of all databases in the process. Like Redis' maxclients, the limit follows the open-file limit: an application that
/// leaks connections must not use up the descriptors that pages, API servers and snapshots need.
/// </summary>
internal static class ConnectionLimiter
{
    private const int RedisMaxClients = 10_000;

    /// <summary>A client takes two sockets in the service proxy and one in the endpoint.</summary>
    private const int DescriptorsPerClient = 3;
    private const double DescriptorShare = 0.4;
    private static int count;

    public static int MaxClients { get; } =
        (int)Math.Min(RedisMaxClients, (OpenFiles.Limit ?? long.MaxValue) * DescriptorShare / DescriptorsPerClient);

    public static bool TryAcquire()
    {
        if (Interlocked.Increment(ref count) <= MaxClients)
        {
            return true;
        }

        Release();
        return false;
    }

    public static void Release() => Interlocked.Decrement(ref count);
}
