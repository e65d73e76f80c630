using System.Globalization;
using System.Text.Json.Serialization;

namespace DemoApp.Platform.Errors;

/// <summary>What happened to one request on its way to Redis. It has no address, and names no cause that may be hidden.</summary>
/// <param name="WaitedMs">How long the shop waited for Redis, in milliseconds.</param>
/// <param name="Attempts">How often the shop sent its commands.</param>
/// <param name="BreakerOpen">Whether the circuit breaker ended the request. The field database then has the last probe's result.</param>
/// <param name="Database">What the database did.</param>
internal sealed record RequestFacts(double WaitedMs, int Attempts, bool BreakerOpen, DatabaseOutcome Database)
{
    /// <summary>The Kubernetes Service that the request went through. Null with --redis, and on the route group.</summary>
    public string? Service { get; init; }

    /// <summary>The ready endpoints of that Service when they were last observed. Null if they are unknown or hidden.</summary>
    public int? Endpoints { get; init; }

    /// <summary>The cluster whose database replied. Null if none did, or if that is not known.</summary>
    public string? RepliedBy { get; init; }

    /// <summary>How long the request or the probe was allowed to wait, in milliseconds.</summary>
    public double TimeoutMs { get; init; }

    /// <summary>A browser's network panel shows this header beside its own times.</summary>
    public void AddServerTiming(HttpResponse response) =>
        response.Headers["Server-Timing"] = string.Create(CultureInfo.InvariantCulture, $"redis;dur={WaitedMs:0.##}");
}

[JsonConverter(typeof(EnumNameConverter<DatabaseOutcome>))]
internal enum DatabaseOutcome
{
    /// <summary>It ran the commands.</summary>
    Replied,

    /// <summary>The connection was refused or cut.</summary>
    Refused,

    /// <summary>No reply came in time.</summary>
    Silent,

    /// <summary>It responds, but cannot serve, for example because its memory is full.</summary>
    Failing,

    /// <summary>DemoApp's own port-forward is broken.</summary>
    Unknown,
}
