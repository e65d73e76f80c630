using System.Net;
using System.Runtime.CompilerServices;
using System.Threading.RateLimiting;
using DemoApp.Features.Audience;
using DemoApp.Platform;
using DemoApp.Platform.Edge;
using DemoApp.Redis;

namespace DemoApp.Features.Shop.Writes;

/// <summary>
/// Limits what one client address can store in testdb. A client can invent cookies, so a limit for each attendee would not do. A unit of
/// the quota admits an attendee, or allows one of them <see cref="WritesPerUnit"/> more writes; either takes about 20 kB at most.
/// </summary>
/// <remarks>Loopback has a quota too, because a tunnel or proxy on this machine makes the whole room come from there.</remarks>
internal sealed class WriteQuota
{
    public const int WritesPerUnit = 250;

    /// <summary>Callers without a cookie have a smaller quota of their own, so a script cannot use up the browsers'.</summary>
    private const int CookielessDivisor = 5;

    /// <summary>Keys expire after seven days. What this rate adds until then must fit into testdb too.</summary>
    public static readonly TimeSpan RefillPeriod = TimeSpan.FromMinutes(2);

    private readonly ConditionalWeakTable<Attendee, Usage> usages = [];
    private readonly KeyedLimiter<Client> limiter;
    private readonly long maxStoredWrites;

    public WriteQuota(ShopOptions options, TestdbOptions testdb)
    {
        maxStoredWrites = SequenceNumbers.MaxStored * (long)testdb.Sites.Length;
        limiter = new(client => new TokenBucketRateLimiter(new()
        {
            TokenLimit = client.HasCookie ? options.Quota : Math.Max(1, options.Quota / CookielessDivisor),
            TokensPerPeriod = 1,
            ReplenishmentPeriod = RefillPeriod,
            AutoReplenishment = false,
        }));
    }

    /// <summary>Takes a unit from the quota of the caller's address.</summary>
    public bool TryTakeUnit(HttpContext http, bool hasCookie)
    {
        using var lease = limiter.AttemptAcquire(new(ClientAddress.Client(http.Connection.RemoteIpAddress), hasCookie));
        return lease.IsAcquired;
    }

    /// <summary>Whether an admitted attendee may write. Writing is free once sequence numbers are trimmed as fast as they arrive.</summary>
    public bool TryWrite(HttpContext http, Attendee attendee)
    {
        var usage = usages.GetOrAdd(attendee, static _ => new());
        lock (usage)
        {
            if (usage.Writes < usage.Allowed || usage.Writes >= maxStoredWrites)
            {
                return true;
            }
            var isGranted = TryTakeUnit(http, hasCookie: true);
            usage.Allowed += isGranted ? WritesPerUnit : 0;
            return isGranted;
        }
    }

    /// <summary>Counts a write. A change counts twice, because it stores a field of the cart besides its sequence number.</summary>
    public void Count(Attendee attendee, bool isChange = false)
    {
        if (usages.TryGetValue(attendee, out var usage))
        {
            lock (usage)
            {
                usage.Writes += isChange ? 2 : 1;
            }
        }
    }

    private readonly record struct Client(IPAddress Address, bool HasCookie);

    private sealed class Usage
    {
        public long Writes { get; set; }

        public long Allowed { get; set; } = WritesPerUnit;
    }
}
