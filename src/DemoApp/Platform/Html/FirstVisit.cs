namespace DemoApp.Platform.Html;

/// <summary>
/// Marks a request that gets its cookie only now. Its page requests a hidden image, and so shows that a browser has kept the cookie. Link
/// previews and probes do not.
/// </summary>
internal sealed record FirstVisit(string Site)
{
    public const string Route = "/attendance";

    public static FirstVisit? Of(HttpContext context) => context.Features.Get<FirstVisit>();

    public string BeaconPath(int status) => $"{Route}?site={Uri.EscapeDataString(Site)}&status={status}";
}
