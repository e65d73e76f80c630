using DemoApp.Features.Shop;

namespace DemoApp.Features.Room.Phones;

/// <summary>Tells the page after a form's redirect that the answer was too late. A fail page would keep a query for good.</summary>
internal static class LateAnswerCookie
{
    private const string Name = "late-answer";

    /// <summary>Without JavaScript, a fail page reloads every three seconds, and the sentence has to outlast that.</summary>
    private static readonly TimeSpan Life = TimeSpan.FromSeconds(10);

    public static bool IsSet(HttpRequest request) => !CookieText.Find(request, Name).IsEmpty;

    public static void Give(HttpContext context) => CookieText.Give(context, Name, "1", Life);

    public static void Delete(HttpContext context) => CookieText.Give(context, Name, "", TimeSpan.Zero);
}
