namespace DemoApp.Platform.Background;

/// <summary>How one attempt ended, at work that is repeated until it is done. It decides the pause before the next attempt.</summary>
internal enum AttemptResult
{
    Done,

    /// <summary>The work is urgent, or a new attempt burdens no server. The pause is always one second.</summary>
    NotYet,

    /// <summary>The pause doubles, up to five seconds.</summary>
    Failed,

    /// <summary>The pause doubles, up to a minute, because a person has to grant a permission first.</summary>
    Forbidden,
}

internal static class Backoff
{
    private static readonly TimeSpan MinPause = TimeSpan.FromSeconds(1);

    /// <param name="last">The pause before the attempt; zero if it was the first.</param>
    public static TimeSpan NextPause(AttemptResult result, TimeSpan last)
    {
        var max = result switch
        {
            AttemptResult.Forbidden => TimeSpan.FromMinutes(1),
            AttemptResult.Failed => TimeSpan.FromSeconds(5),
            _ => MinPause,
        };
        return TimeSpan.FromTicks(Math.Clamp(2 * last.Ticks, MinPause.Ticks, max.Ticks));
    }
}
