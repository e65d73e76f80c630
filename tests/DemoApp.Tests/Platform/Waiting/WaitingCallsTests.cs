using System.Security.Claims;
using DemoApp.Platform.Waiting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Platform.Waiting;

public sealed class WaitingCallsTests
{
    private readonly TestClock clock = new();
    private readonly ApplicationLifetime lifetime = new(NullLogger<ApplicationLifetime>.Instance);
    private readonly WaitingCalls calls;
    private volatile bool hasEnded;

    public WaitingCallsTests() => calls = new(lifetime, clock);

    [Theory]
    [InlineData("wait=10", "wait=10")]
    [InlineData("wait=0", "wait=0")]
    [InlineData("respond-async, WAIT = 7", "wait=7")]
    [InlineData("wait=\"8\"; unit=s", "wait=8")]
    [InlineData("wait=5, wait=9", "wait=5")]
    [InlineData("wait=99999999999", "wait=3600")]
    [InlineData("", "")]
    [InlineData("wait", "")]
    [InlineData("wait=-1", "")]
    [InlineData("wait=1.5", "")]
    [InlineData("wait=30s", "")]
    [InlineData("await=3", "")]
    [InlineData("note=\"a, wait=3\"", "")]
    public async Task Header_IsAppliedOrIgnored(string prefer, string applied)
    {
        var http = Call(prefer);
        hasEnded = true;

        Assert.Equal(applied != "", await WaitAsync(http));
        Assert.Equal(applied, http.Response.Headers["Preference-Applied"].ToString());
    }

    [Fact]
    public async Task Wait_EndsWithItsSubject()
    {
        var wait = WaitAsync(Call("wait=60"));
        Assert.False(wait.IsCompleted);

        hasEnded = true;
        clock.Advance(TimeSpan.FromSeconds(1));

        await Until.TrueAsync("the end of the wait", () => wait.IsCompletedSuccessfully);
    }

    [Theory]
    [InlineData("wait=60", 60)]
    [InlineData("wait=7200", 3600)]
    public async Task Wait_EndsWhenItsTimeIsUp(string prefer, int seconds)
    {
        var wait = WaitAsync(Call(prefer));
        clock.Advance(TimeSpan.FromSeconds(seconds - 1));
        Assert.False(wait.IsCompleted);

        clock.Advance(TimeSpan.FromSeconds(1));

        await Until.TrueAsync("the end of the wait", () => wait.IsCompletedSuccessfully);
    }

    [Fact]
    public async Task Wait_EndsWhenDemoAppStops()
    {
        var wait = WaitAsync(Call("wait=60"));

        lifetime.StopApplication();

        await Until.TrueAsync("the end of the wait", () => wait.IsCompletedSuccessfully);
    }

    [Fact]
    public async Task Call_BeyondTheLimit_DoesNotWait_UnlessItIsAPresentersOrAnotherCallerHasLeft()
    {
        using var leave = new CancellationTokenSource();
        var leaving = Call("wait=60");
        leaving.RequestAborted = leave.Token;
        Task<bool>[] waits = [WaitAsync(leaving), .. Enumerable.Range(0, 199).Select(_ => WaitAsync(Call("wait=60")))];
        Assert.DoesNotContain(waits, wait => wait.IsCompleted);

        hasEnded = true;
        var presenter = Call("wait=60");
        presenter.User = new(new ClaimsIdentity("passcode"));
        Assert.False(await WaitAsync(Call("wait=60")));
        Assert.True(await WaitAsync(presenter));

        await leave.CancelAsync();
        await Until.TrueAsync("the end of the first wait", () => waits[0].IsCompletedSuccessfully);
        Assert.True(await WaitAsync(Call("wait=60")));
    }

    private static DefaultHttpContext Call(string prefer) => new() { Request = { Headers = { ["Prefer"] = prefer } } };

    private Task<bool> WaitAsync(HttpContext http) => calls.WaitAsync(http, () => Task.FromResult(hasEnded));
}
