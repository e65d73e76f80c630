using Microsoft.Extensions.Options;

namespace DemoApp.Platform.Draining;

/// <summary>
/// The time between being asked to end and ending: no new work is wanted, and what still comes is answered. A load balancer or the
/// cluster's endpoints need that long to look elsewhere.
/// </summary>
internal sealed class Drain
{
    public const string Key = "Hosting:Drain";
    private static readonly TimeSpan Longest = TimeSpan.FromMinutes(5);
    private volatile bool begun;

    /// <exception cref="OptionsValidationException">No time, or too long a one.</exception>
    public Drain(IConfiguration configuration)
    {
        var text = configuration[Key];
        Patience = string.IsNullOrWhiteSpace(text) ? TimeSpan.Zero
            : TimeSpan.TryParse(text, System.Globalization.CultureInfo.InvariantCulture, out var given) && given >= TimeSpan.Zero
                && given <= Longest ? given
            : throw new OptionsValidationException(
                Key, typeof(Drain), [$"{Key} is '{text}'. Use a time from 00:00:00 to {Longest}, such as 00:00:05."]);
    }

    /// <summary>Zero on a laptop: Ctrl-C ends at once.</summary>
    public TimeSpan Patience { get; }

    /// <summary>Whether the end is near: <c>/readyz</c> says so, and connections are not kept.</summary>
    public bool Begun => begun;

    public void Begin() => begun = true;
}
