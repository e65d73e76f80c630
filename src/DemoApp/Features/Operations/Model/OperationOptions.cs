using DemoApp.Platform.Settings;

namespace DemoApp.Features.Operations.Model;

/// <summary>Section <c>Operations</c>.</summary>
internal sealed record OperationOptions
{
    private readonly TimeSpan? deadline;

    /// <summary>An operation that takes longer has failed.</summary>
    [Duration("00:00:01", "1.00:00:00")]
    public TimeSpan Deadline { get => deadline ?? (TimeSpan.FromMinutes(10) * Slowdown); init => deadline = value; }

    /// <summary>Another replica takes an operation over when its lease has not been renewed for this long.</summary>
    [Duration("00:00:02", "1.00:00:00")]
    public TimeSpan Lease { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Whether the operator can remove nodes of a cluster. The lab's can; that of Redis Enterprise cannot:
    /// https://redis.io/docs/latest/operate/kubernetes/recommendations/sizing-on-kubernetes
    /// </summary>
    public bool RemoveNodes { get; init; }

    /// <summary>How often a lease is renewed. The holder gets several attempts before it expires.</summary>
    public TimeSpan Renewal => Lease / 5;

    /// <summary>How many times slower than usual the lab is (<c>Lab:Pace</c>). Its operations need that much more time.</summary>
    internal double Slowdown { get; set; } = 1;
}
