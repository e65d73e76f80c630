using k8s.Models;

namespace DemoApp.Lab.Hosting.Apis.Claims;

/// <summary>Interprets the Lease with which a lab claims a cluster.</summary>
internal static class ClaimLease
{
    public const string Name = "demoapp-lab";

    /// <summary>A claim expires if it is not renewed for this long.</summary>
    public const int DurationSeconds = 15;

    public static readonly TimeSpan RenewInterval = TimeSpan.FromSeconds(5);

    public static bool IsHeld(V1Lease lease) => lease.Spec is { HolderIdentity.Length: > 0, RenewTime: not null };

    /// <summary>
    /// Returns how long the Lease must stay unrenewed before its holder counts as gone. Clocks may differ between machines, so the Lease's
    /// timestamp alone proves nothing. If it expired long ago, waiting for one renewal is enough.
    /// </summary>
    public static TimeSpan ExpiryTimeout(V1Lease lease, DateTimeOffset now)
    {
        var duration = TimeSpan.FromSeconds(lease.Spec.LeaseDurationSeconds ?? DurationSeconds);
        return lease.Spec.RenewTime + (2 * duration) < now.UtcDateTime ? RenewInterval + TimeSpan.FromSeconds(1) : duration;
    }

    public static bool IsUnrenewed(V1Lease before, V1Lease now) =>
        now.Spec.HolderIdentity == before.Spec.HolderIdentity && now.Spec.RenewTime == before.Spec.RenewTime;

    /// <summary>Compares two claims, ignoring renewals.</summary>
    public static bool IsSameClaim(V1LeaseSpec one, V1LeaseSpec other) =>
        one.HolderIdentity == other.HolderIdentity && one.AcquireTime == other.AcquireTime;
}
