using DemoApp.Platform.Html;

namespace DemoApp.Platform.Errors;

/// <summary>Gives the fail pages what other parts already know. The functions only read memory, so the pages work in any outage.</summary>
/// <param name="IsShopDown">Whether a site's shop was last seen failing.</param>
/// <param name="RefreshSeconds">How often attendees' pages refresh themselves; 0 means never.</param>
internal sealed record RoomStatus(Func<string, bool> IsShopDown, Func<int> RefreshSeconds)
{
    public static RoomStatus Unknown { get; } = new(_ => false, () => 0);

    public bool HasPods { get; init; } = true;

    /// <summary>Whether the lab is still starting a site's cluster.</summary>
    public Func<string, bool> IsStarting { get; init; } = _ => false;

    /// <summary>Whether DemoApp cannot reach a site's API server or its port-forward, which no act of the demo causes.</summary>
    public Func<string, bool> IsCutOff { get; init; } = _ => false;

    /// <summary>Whether a site's database rejects DemoApp's password or TLS settings, which no act of the demo causes either.</summary>
    public Func<string, bool> IsMisconfigured { get; init; } = _ => false;

    /// <summary>Whether the room has to find the cause, which an error reply such as OOM would give away.</summary>
    public Func<bool> IsCauseHidden { get; init; } = () => false;

    public Func<string, FailPageStatus> FailPage { get; init; } = _ => FailPageStatus.Unknown;

    /// <summary>The card for the attendee who made the request, on a page of that site's shop.</summary>
    public Func<HttpContext, string?, RoomCardModel> Card { get; init; } = (_, _) => RoomCardModel.Empty;

    /// <inheritdoc cref="RoomCardModel.Version"/>
    public Func<string?> CardVersion { get; init; } = () => null;

    /// <summary>Tells attendees and programs whether an outage is intended.</summary>
    public string DescribeOrigin(Failure failure) => failure.Site switch
    {
        { } site when IsStarting(site) => "DemoApp is still starting.",
        { } site when IsCutOff(site) => "DemoApp has lost its own connection to this cluster.",
        { } site when IsMisconfigured(site) => "DemoApp's settings for this database are wrong.",
        _ when failure.WasSeenAtStart => "Redis already refused the shop's writes when DemoApp started.",
        _ => "This is part of the demo.",
    };
}
