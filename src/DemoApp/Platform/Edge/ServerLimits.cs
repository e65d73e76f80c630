using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace DemoApp.Platform.Edge;

/// <summary>
/// How much of the program one request or one connection may hold. Nothing here takes more than a form or a small document.
/// </summary>
internal static class ServerLimits
{
    public const int LargestBody = 64 * 1024;
    public const int LargestHeaders = 16 * 1024;

    /// <summary>
    /// A room of 3,000 with a few connections each; beyond it a new connection is closed at once, and those that are stay.
    /// </summary>
    private const int Connections = 20_000;
    private const int Upgraded = 12_000;
    private static readonly TimeSpan ForHeaders = TimeSpan.FromSeconds(10);

    /// <summary>
    /// A proxy must be the one that ends an idle connection, or now and then it sends a request into one that is just closing, and answers
    /// 502. Google's load balancers keep theirs for 600 seconds, longer than all others.
    /// </summary>
    private static readonly TimeSpan IdleBehindAProxy = TimeSpan.FromSeconds(620);

    public static void Apply(KestrelServerOptions options, bool isBehindAProxy)
    {
        options.AddServerHeader = false;
        options.Limits.MaxRequestBodySize = LargestBody;
        options.Limits.MaxRequestHeadersTotalSize = LargestHeaders;
        options.Limits.RequestHeadersTimeout = ForHeaders;
        options.Limits.MaxConcurrentConnections = Connections;
        options.Limits.MaxConcurrentUpgradedConnections = Upgraded;
        if (isBehindAProxy)
        {
            options.Limits.KeepAliveTimeout = IdleBehindAProxy;
        }
    }
}
