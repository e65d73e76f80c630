using DemoApp.Features.Stage.Pages;
using DemoApp.Platform.Html;
using Microsoft.AspNetCore.Hosting.Server;

namespace DemoApp.Features.Stage;

/// <summary>The projector's page: a static shell, filled by the feed.</summary>
internal static class StageEndpoints
{
    public static void MapStage(this IEndpointRouteBuilder app)
    {
        app.MapRefresh();
        var stage = app.MapGroup("/stage").ExcludeFromDescription();
        stage.MapGet("/", () => new HtmlResult(StagePage.Create()));
        stage.MapGet("/qr.svg", (HttpContext http, IConfiguration configuration, IServer server) =>
            TypedResults.Content(QrCode.Svg(RoomAddress.Of(http, configuration, server)), "image/svg+xml"));
        stage.MapGet("/address", (HttpContext http, IConfiguration configuration, IServer server) =>
            TypedResults.Text(RoomAddress.Of(http, configuration, server)));
        stage.MapGet("/invitation", (HttpContext http, IConfiguration configuration, IServer server) =>
        {
            http.Response.Headers.CacheControl = "no-store";
            return TypedResults.Ok(Invite(http, configuration, server));
        });
    }

    private static Invitation Invite(HttpContext http, IConfiguration configuration, IServer server)
    {
        var address = RoomAddress.Of(http, configuration, server);
        // A name that somebody has set may stand in this machine's hosts file and be known to phones all the same.
        var isKnown = RoomAddress.Configured(configuration) is null ? RoomAddress.IsKnown(address) : Reachability.IsOpen(address);
        return Invitation.Of(address, isKnown, HostNetwork.Machine(http, server));
    }
}
