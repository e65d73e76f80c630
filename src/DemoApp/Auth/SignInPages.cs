using System.Net;
using DemoApp.Auth.Issuer;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.DependencyInjection;

namespace DemoApp.Auth;

/// <summary>The sign-in form, and the page that follows it.</summary>
internal static class SignInPages
{
    private const string Html = "text/html; charset=utf-8";
    private const string IssuerLink = "<p class=\"small\"><a href=\"/admin/sign-in/issuer\">Sign in with {0}</a></p>";
    private static readonly string SignInHtml = Read("sign-in.html");

    /// <summary>Leads on to the console.</summary>
    public static ContentHttpResult SignedIn { get; } = TypedResults.Content(Read("signed-in.html"), Html);

    /// <param name="error">What went wrong, shown above the form; null: nothing.</param>
    public static ContentHttpResult SignIn(HttpContext http, string? error, int status)
    {
        http.Response.Headers.CacheControl = "no-store";
        var issuer = http.RequestServices.GetService<IssuerOptions>();
        return TypedResults.Content(
            SignInHtml
                .Replace("<!-- error -->", Shown(error, "<p class=\"sign-in-error\" role=\"alert\">{0}</p>"), StringComparison.Ordinal)
                .Replace("<!-- issuer -->", Shown(issuer?.Name, IssuerLink), StringComparison.Ordinal),
            Html, statusCode: status);
    }

    private static string Shown(string? text, string markup) =>
        text is null ? "" : markup.Replace("{0}", WebUtility.HtmlEncode(text), StringComparison.Ordinal);

    private static string Read(string name)
    {
        using var stream = typeof(SignInPages).Assembly.GetManifestResourceStream($"DemoApp.Auth.Pages.{name}")!;
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }
}
