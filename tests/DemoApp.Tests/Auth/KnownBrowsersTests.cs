using System.Net;
using DemoApp.Auth;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Auth;

public sealed class KnownBrowsersTests
{
    private static readonly IPAddress Room = IPAddress.Parse("203.0.113.7");
    private readonly KnownBrowsers browsers = new(new EphemeralDataProtectionProvider());

    [Fact]
    public void Presenter_WhoWasHereBefore_DoesNotWaitForTheRoomsWrongGuesses()
    {
        var limit = new GuessLimit(new FakeTimeProvider());
        var earlier = new DefaultHttpContext();
        browsers.Remember(earlier);
        var cookie = earlier.Response.Headers.SetCookie.ToString().Split(';')[0];
        for (var guess = 0; guess < 10; guess++)
        {
            limit.Take(browsers.GetClientKey(From(Room)), right: false);
        }

        Assert.NotNull(limit.Take(browsers.GetClientKey(From(Room)), right: true));
        Assert.Null(limit.Take(browsers.GetClientKey(From(Room, cookie)), right: true));
    }

    [Theory]
    [InlineData("demoapp-browser=forged")]
    [InlineData("demoapp-browser=")]
    [InlineData("other=1")]
    public void Browser_WithAnotherCookie_IsItsAddress(string cookie) => Assert.Equal(Room, browsers.GetClientKey(From(Room, cookie)));

    private static DefaultHttpContext From(IPAddress address, string cookie = "")
    {
        var http = new DefaultHttpContext();
        http.Connection.RemoteIpAddress = address;
        http.Request.Headers.Cookie = cookie;
        return http;
    }
}
