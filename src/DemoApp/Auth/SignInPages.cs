using DemoApp.Auth.Pages;
using DemoApp.Platform.Html;

namespace DemoApp.Auth;

/// <summary>The sign-in form, and the page that follows it.</summary>
internal static class SignInPages
{
    /// <summary>Leads on to the target.</summary>
    public static IResult SignedIn(SignInTarget target) => new HtmlResult(SignedInPage.Create(target));

    /// <param name="error">What went wrong, shown above the form; null: nothing.</param>
    public static IResult SignIn(HttpContext http, string? error, int status)
    {
        http.Response.Headers.CacheControl = "no-store";
        return new HtmlResult(SignInPage.Create(new(error)), status);
    }
}

/// <summary>The model of SignInPage.cshtml.</summary>
public sealed record SignInPageModel(string? Error);
