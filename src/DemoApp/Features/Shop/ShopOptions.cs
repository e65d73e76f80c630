using System.ComponentModel.DataAnnotations;
using DemoApp.Redis;

namespace DemoApp.Features.Shop;

/// <summary>Section <c>Shop</c>: limits the work in progress per site, and what a client may store. Beyond that: 429.</summary>
internal sealed record ShopOptions
{
    /// <summary>How many requests may wait for Redis at once. With a timeout of 1 s, the default allows 1,000 a second.</summary>
    [Range(1, 100_000)]
    public int Queue { get; init; } = 1024;

    /// <summary>How many orders may be in progress at once.</summary>
    [Range(1, 4096)]
    public int Orders { get; init; } = 64;

    /// <summary>The units of <see cref="Writes.WriteQuota"/> for each client address. The default fits 300 phones behind it.</summary>
    [Range(1, 1_000_000)]
    public int Quota { get; init; } = 4000;

    public ConcurrencyLimits ToLimits() => new(Queue, Orders);
}
