using DemoApp.Auth;

namespace DemoApp.Features.Console;

/// <summary>The presenter's console: a static shell that the feed fills. Anyone may watch it.</summary>
internal static class ConsoleEndpoints
{
    private static readonly string VisitorHtml = Read();

    /// <summary>The server renders the sign-in state, because a header that changes later would shift the page under the pointer.</summary>
    private static readonly string PresenterHtml = VisitorHtml
        .Replace("href=\"/admin/sign-in\">", "href=\"/admin/sign-in\" hidden>", StringComparison.Ordinal)
        .Replace("action=\"/admin/sign-out\" hidden>", "action=\"/admin/sign-out\">", StringComparison.Ordinal);

    public static void MapConsole(this IEndpointRouteBuilder app) => app.MapGroup("/admin").MapGet("/", (HttpContext http) =>
    {
        http.Response.Headers.CacheControl = "no-store";
        return TypedResults.Content(http.User.IsPresenter() ? PresenterHtml : VisitorHtml, "text/html; charset=utf-8");
    }).ExcludeFromDescription();

    private static string Read()
    {
        using var stream = typeof(ConsoleEndpoints).Assembly.GetManifestResourceStream("DemoApp.Features.Console.Pages.console.html")!;
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }
}
