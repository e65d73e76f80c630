namespace DemoApp.Auth;

/// <summary>The page that a sign-in ends on. The query names it instead of giving a URL, so a link cannot lead to another site.</summary>
/// <param name="Query">What the form and the links of a sign-in add to their URLs, so that the target is kept.</param>
public sealed record SignInTarget(string Path, string Title, string Query)
{
    public const string Parameter = "page";

    private static readonly SignInTarget Console = new("/admin", "the console", "");
    private static readonly SignInTarget Drill = new("/drill", "the drill", $"?{Parameter}=drill");

    public static SignInTarget From(HttpRequest request) => Parse(request.Query[Parameter]);

    public static SignInTarget Parse(string? page) => page == "drill" ? Drill : Console;

    public IResult Redirect() => TypedResults.LocalRedirect($"~{Path}");
}
