namespace DemoApp.Kubernetes.Watches;

/// <summary>Says how far the objects of one watch can be trusted.</summary>
internal sealed record WatchStatus
{
    /// <summary>A watch without a stream lists every two seconds, so it stays well below this age while the server answers.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(6);

    /// <summary>When the objects were last known to be current. It is null until the server has answered the first list.</summary>
    public DateTimeOffset? SyncedAt { get; init; }

    /// <summary>Whether a stream is open, through which changes arrive as they happen.</summary>
    public bool IsStreaming { get; init; }

    /// <summary>The last failure. It stays until a request with the same verb succeeds.</summary>
    public WatchError? Error { get; init; }

    public bool IsStaleAt(DateTimeOffset? now)
    {
        if (Error is { Verb: WatchError.List, IsForbidden: false })
        {
            return true;
        }

        return !IsStreaming && now - SyncedAt > MaxAge;
    }
}

/// <param name="Verb">The request that failed, as a Role spells it.</param>
internal sealed record WatchError(string Verb, string Message, bool IsForbidden)
{
    public const string List = "list";
    public const string Watch = "watch";
}
