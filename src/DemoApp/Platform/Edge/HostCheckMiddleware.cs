using DemoApp.Platform.Errors;
using Microsoft.AspNetCore.Http.Extensions;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Refuses other host names while DemoApp is meant for this machine alone. Any website can point its own name at 127.0.0.1 (DNS
/// rebinding), and its scripts could then read what DemoApp shows. The framework's host filter cannot allow every IP address.
/// </summary>
internal sealed class HostCheckMiddleware(RequestDelegate next, LocalHostNames names)
{
    public const string PublicAddressSetting = "Stage:Address";

    /// <summary>Monitoring calls these paths under names of its own, such as that of a container's host.</summary>
    private static readonly PathString[] ExemptPaths = ["/livez", "/readyz", "/health", "/metrics"];

    /// <summary>Returns whether nothing in the settings says that others reach DemoApp, under a name that it cannot know.</summary>
    public static bool AppliesTo(IConfiguration configuration) =>
        ListenAddresses.Read(configuration).All(address => address.IsLocal)
        && string.IsNullOrWhiteSpace(configuration[PublicAddressSetting])
        && !configuration.HasTrustedProxies();

    public Task InvokeAsync(HttpContext http)
    {
        var request = http.Request;
        // Only HTTP/1.0 may leave the Host out, and no browser does.
        if (!request.Host.HasValue || names.IsLocalOrAddress(request) || ExemptPaths.Contains(request.Path))
        {
            return next(http);
        }
        var address = UriHelper.BuildAbsolute("https", request.Host, request.PathBase);
        var detail = $"DemoApp answers only under localhost or an IP address. If {request.Host.Host} is your tunnel or proxy, "
            + $"start DemoApp with --{PublicAddressSetting}={address} --ForwardedHeaders:KnownProxies=127.0.0.1,::1";

        // The usual error page would need styles, which are refused under this name too.
        if (FailureWriter.WantsHtml(request))
        {
            var text = $"403: Unknown host name\n\n{detail}\n";
            return TypedResults.Text(text, statusCode: StatusCodes.Status403Forbidden).ExecuteAsync(http);
        }
        return TypedResults.Problem(detail, statusCode: StatusCodes.Status403Forbidden, title: "Unknown host name").ExecuteAsync(http);
    }
}
