namespace DemoApp.Platform.Background;

/// <summary>How one attempt ended, at work that is repeated until it is done. The pauses between attempts double up to a limit.</summary>
internal sealed record AttemptResult(TimeSpan MaxPause)
{
    private static readonly TimeSpan MinPause = TimeSpan.FromSeconds(1);

    public static AttemptResult Done { get; } = new(TimeSpan.Zero);

    /// <summary>The work is urgent, or a new attempt burdens no server, so the pause does not grow.</summary>
    public static AttemptResult NotYet { get; } = new(MinPause);

    public static AttemptResult Failed { get; } = new(TimeSpan.FromSeconds(5));

    /// <summary>A person has to grant a permission first.</summary>
    public static AttemptResult Forbidden { get; } = new(TimeSpan.FromMinutes(1));

    /// <param name="last">The pause before this attempt; zero if it was the first.</param>
    public TimeSpan NextPause(TimeSpan last) => TimeSpan.FromTicks(Math.Clamp(2 * last.Ticks, MinPause.Ticks, MaxPause.Ticks));
}
