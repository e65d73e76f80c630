using DemoApp.Features.Console.Pages;
using DemoApp.Platform.Html;

namespace DemoApp.Features.Console;

/// <summary>The presenter's console: a static shell that the feed fills. Anyone may watch it.</summary>
internal static class ConsoleEndpoints
{
    public static void MapConsole(this IEndpointRouteBuilder app) => app.MapGroup("/admin").MapGet("/", (HttpContext http) =>
    {
        http.Response.Headers.CacheControl = "no-store";
        return new HtmlResult(ConsolePage.Create());
    }).ExcludeFromDescription();
}
