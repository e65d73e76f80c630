using DemoApp.Auth;
using DemoApp.Features.Reports.Documents;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Html;

namespace DemoApp.Features.Board;

/// <summary>The board's page and its API.</summary>
internal static class BoardEndpoints
{
    public static void MapBoard(this WebApplication app)
    {
        app.MapGet("/", GetPage);
        app.MapGet("/api/v1/board", GetBoard);
        app.MapGet("/api/v1/me", (HttpRequest request, PresenterKeys keys) => TypedResults.Ok(new Me(IsSignedIn(request, keys))));
        app.MapPost("/api/v1/board/start-over", StartTeamsOver).RequireSameOrigin();
    }

    private static HtmlResult GetPage(HttpResponse response)
    {
        // At this path, the security headers expect the shop, which loads no fonts.
        response.Headers.ContentSecurityPolicy = $"{response.Headers.ContentSecurityPolicy}; font-src 'self'";
        response.Headers.CacheControl = "no-store";
        return new(BoardPage.Create());
    }

    private static IResult GetBoard(HttpContext http, BoardService board, string? format)
    {
        http.Response.Headers.CacheControl = "no-store";
        return format switch
        {
            null or "json" => TypedResults.Ok(board.GetView()),
            "csv" => Download(CsvStyle.Script),
            "csv-spreadsheet" => Download(CsvStyle.ForSpreadsheet(http.Request.GetTypedHeaders().AcceptLanguage)),
            _ => TypedResults.Problem("Use format=json, csv or csv-spreadsheet.", statusCode: 400, title: "Unknown format"),
        };

        IResult Download(CsvStyle style)
        {
            http.Response.Headers.ContentDisposition = "attachment; filename=\"class.csv\"";
            return TypedResults.Text(BoardCsv.Compose(board.GetView(), style), "text/csv; charset=utf-8");
        }
    }

    private static IResult StartTeamsOver(HttpRequest request, StartOverRequest body, BoardService board, PresenterKeys keys)
    {
        if (!IsSignedIn(request, keys))
        {
            request.HttpContext.Response.Headers.WWWAuthenticate = "Bearer";
            return TypedResults.Problem("Open the sign-in link that the board printed.", statusCode: 401, title: "Sign in first");
        }
        if (body.Teams is not [_, ..] teams || !teams.All(name => name is not null && board.HasTeam(name)))
        {
            return TypedResults.Problem("List one or more names of teams.json in teams.", statusCode: 422, title: "No such team");
        }

        foreach (var name in teams.Distinct())
        {
            board.StartOver(name!, body.Forget);
        }
        return TypedResults.Accepted("/api/v1/board", board.GetView());
    }

    /// <summary>The token is no cookie, because a browser would also send that to every other port of localhost, such as a lab's.</summary>
    private static bool IsSignedIn(HttpRequest request, PresenterKeys keys) =>
        request.Headers.Authorization.ToString().Split(' ') is ["Bearer", var token] && keys.MarkOf(token) is not null;
}

/// <param name="Forget">Whether each lab is deleted with all that it has stored, and a new one starts for the next class.</param>
internal sealed record StartOverRequest(string?[]? Teams, bool Forget);
