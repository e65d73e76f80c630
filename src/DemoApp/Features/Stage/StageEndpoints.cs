using DemoApp.Features.Stage.Pages;
using DemoApp.Platform.Html;
using DemoApp.Platform.Settings;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DemoApp.Features.Stage;

/// <summary>The projector's page: a static shell, filled by the feed.</summary>
internal static class StageEndpoints
{
    public static void AddStage(this IServiceCollection services, IConfiguration configuration) =>
        services.AddOptions<StageOptions>().BindAndValidate(configuration.GetSection("Stage"))
            .Validate(options => options.FindErrors()).ValidateOnStart();

    public static void MapStage(this IEndpointRouteBuilder app)
    {
        app.MapRefresh();
        var stage = app.MapGroup("/stage").ExcludeFromDescription();
        stage.MapGet("/", () => new HtmlResult(StagePage.Create()));
        stage.MapGet("/qr.svg", (HttpContext http, StageOptions options, IServer server) =>
            DrawQrCode(AddressOf(http, options, server)));
        stage.MapGet("/link.svg", Results<ContentHttpResult, NotFound> (StageOptions options) =>
            options.Link is { } link ? DrawQrCode(link) : TypedResults.NotFound());
        stage.MapGet("/invitation", (HttpContext http, StageOptions options, IServer server) =>
        {
            http.Response.Headers.CacheControl = "no-store";
            return TypedResults.Ok(Invite(http, options, server));
        });
    }

    private static ContentHttpResult DrawQrCode(string address) => TypedResults.Content(QrCode.Svg(address), "image/svg+xml");

    /// <summary>Returns the shop's address, or with <c>?form</c> that of the form for findings.</summary>
    private static string AddressOf(HttpContext http, StageOptions options, IServer server)
    {
        var shop = RoomAddress.Of(http, options, server);
        return http.Request.Query.ContainsKey("form") && Uri.TryCreate(shop, UriKind.Absolute, out var uri)
            ? $"{uri.GetLeftPart(UriPartial.Authority)}{http.Request.PathBase}/drill" : shop;
    }

    private static Invitation Invite(HttpContext http, StageOptions options, IServer server)
    {
        var address = AddressOf(http, options, server);
        // A name that somebody has set may stand in this machine's hosts file and be known to phones all the same.
        var isKnown = options.Address is null ? RoomAddress.IsKnown(address) : Reachability.IsOpen(address);
        return Invitation.Create(address, isKnown, HostNetwork.Machine(http, server)) with { Link = options.Link };
    }
}
