using DemoApp.Platform;

namespace DemoApp.Features.Strategies;

/// <summary>How long test requests waited while a cluster's own database was down.</summary>
/// <param name="Site">The cluster.</param>
/// <param name="Since">When the first of them was sent.</param>
/// <param name="Defaults">StackExchange.Redis with its default settings.</param>
/// <param name="Shop">The shop's timeout and circuit breaker, without a failover.</param>
/// <param name="Failover">The same on the route group. Null with one cluster.</param>
internal sealed record OutageWaits(string Site, DateTimeOffset Since, OutageWait Defaults, OutageWait Shop, OutageWait? Failover)
{
    /// <summary>The comparison in one sentence.</summary>
    public string Summary => $"A request waited {Defaults?.Wait} with the client's defaults, and {Shop?.Wait} in this shop.";
}

/// <param name="Requests">How many have ended.</param>
/// <param name="Served">How many of them succeeded.</param>
/// <param name="P50Ms">The median time until the reply or the error, in milliseconds.</param>
internal sealed record OutageWait(int Requests, int Served, double P50Ms)
{
    /// <summary>That time for people.</summary>
    public string Wait => LatencyText.Format(P50Ms);
}
