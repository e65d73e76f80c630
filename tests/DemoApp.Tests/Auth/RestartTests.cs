using System.Net;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Auth;

/// <summary>The program, ended and started again: on the same data directory its presenters stay signed in.</summary>
[CiTier]
public sealed class RestartTests : IDisposable
{
    private readonly string data = Directory.CreateTempSubdirectory("demoapp-tests-").FullName;

    [Fact]
    public async Task Restart_OnTheSameData_KeepsWhoIsSignedIn_AndNobodyElse()
    {
        string stays, signedOut, unused;
        await using (var before = await StartAsync())
        {
            using var client = before.Client();
            (stays, signedOut, unused) = (await client.CookieAsync(), await client.CookieAsync(), before.Link!);
            using var answer = await client.SendAsync(HttpMethod.Post, "/admin/sign-out", null, ("Cookie", signedOut));
        }

        await using var after = await StartAsync();
        using var again = after.Client();
        Assert.False(await again.IsPresenterAsync(signedOut));
        Assert.True(await again.IsPresenterAsync(stays));
        using var old = await again.SendAsync(HttpMethod.Get, $"/admin/sign-in?token={unused}");
        Assert.Equal(HttpStatusCode.Unauthorized, old.StatusCode);
        using var link = await again.SendAsync(HttpMethod.Get, $"/admin/sign-in?token={after.Link}");
        Assert.Equal(HttpStatusCode.Redirect, link.StatusCode);

        using var ended = await again.SendAsync(HttpMethod.Post, "/admin/sign-out", null, ("Cookie", stays));
        Assert.False(await again.IsPresenterAsync(stays));
    }

    [Theory]
    [InlineData("--Lab:Reset=true")]
    [InlineData("--Presenter:Passcode=another-passcode")]
    public async Task Restart_WithAResetOrAnotherPasscode_SignsEveryoneOut(string setting)
    {
        string cookie;
        await using (var before = await StartAsync())
        {
            using var client = before.Client();
            cookie = await client.CookieAsync();
        }

        await using var after = await StartAsync(setting);
        using var again = after.Client();
        Assert.False(await again.IsPresenterAsync(cookie));
    }

    public void Dispose() => Directory.Delete(data, recursive: true);

    private async Task<RunningApplication> StartAsync(params string[] settings)
    {
        var program = new RunningApplication([$"--Lab:DataDirectory={data}", .. settings]);
        await program.InitializeAsync();
        return program;
    }
}
