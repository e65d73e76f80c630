using System.Net;
using System.Security.Cryptography;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;

namespace DemoApp.Auth;

/// <summary>
/// Whoever signs in is remembered by a cookie, so that this browser's guesses are counted by themselves later on. Behind a proxy that nobody
/// named, a whole room has one address, and one attendee's wrong passcodes would make the presenter wait.
/// </summary>
internal sealed class KnownBrowsers(IDataProtectionProvider protection)
{
    public const string Cookie = "demoapp-browser";
    private const int IdBytes = 16;

    /// <summary>A private network of IPv6, in which no client of ours has its address.</summary>
    private const byte Private = 0xfd;

    private static readonly TimeSpan Life = TimeSpan.FromDays(90);
    private readonly IDataProtector protector = protection.CreateProtector(nameof(KnownBrowsers));

    /// <summary>Whom a guess is counted for: a browser that is known, or the address.</summary>
    public IPAddress? ClientOf(HttpContext http)
    {
        if (http.Request.Cookies[Cookie] is not { Length: > 0 } text)
        {
            return http.Connection.RemoteIpAddress;
        }
        try
        {
            var id = Convert.FromHexString(protector.Unprotect(text));
            id[0] = Private;
            return new IPAddress(id);
        }
        catch (Exception e) when (e is CryptographicException or FormatException)
        {
            return http.Connection.RemoteIpAddress;
        }
    }

    public void Remember(HttpContext http) => http.Response.Cookies.Append(
        Cookie, protector.Protect(RandomNumberGenerator.GetHexString(2 * IdBytes, lowercase: true)),
        new CookieOptions
        {
            HttpOnly = true,
            IsEssential = true,
            MaxAge = Life,
            Path = "/admin/sign-in",
            SameSite = SameSiteMode.Strict,
            Secure = http.Request.IsHttps,
        });
}
