using System.Net;
using DemoApp.Tests.Running;

namespace DemoApp.Tests.Auth;

/// <summary>The presenter's way in and out, as a browser goes it.</summary>
internal static class SignInCalls
{
    public static Task<HttpResponseMessage> SignInAsync(this HttpClient client, string passcode, params (string Name, string Value)[] headers) =>
        client.SendAsync(HttpMethod.Post, "/admin/sign-in", new FormUrlEncodedContent([KeyValuePair.Create("passcode", passcode)]), headers);

    public static async Task<HttpResponseMessage> SendAsync(
        this HttpClient client, HttpMethod method, string path, HttpContent? body = null, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(method, path) { Content = body };
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }
        return await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
    }

    /// <summary>The cookie as it is given, with its flags; null: none is.</summary>
    public static string? Given(this HttpResponseMessage answer, string name) => answer.Headers.TryGetValues("Set-Cookie", out var cookies)
        ? cookies.FirstOrDefault(cookie => cookie.StartsWith($"{name}=", StringComparison.Ordinal))
        : null;

    public static async Task<bool> IsPresenterAsync(this HttpClient client, string cookie)
    {
        using var answer = await client.SendAsync(HttpMethod.Get, "/api/v1/me", null, ("Cookie", cookie));
        return answer.StatusCode == HttpStatusCode.OK && (await answer.Content.ReadAsStringAsync()).Contains("true", StringComparison.Ordinal);
    }

    /// <summary>Signed in by the passcode.</summary>
    /// <returns>The cookie as a browser sends it.</returns>
    public static async Task<string> CookieAsync(this HttpClient client)
    {
        using var answer = await client.SignInAsync(RunningApplication.Passcode);
        return answer.Given(Cookie)!.Split(';')[0];
    }

    public const string Cookie = "demoapp-presenter";
}
