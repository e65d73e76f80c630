using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Auth;

public sealed class BearerLockoutTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    [Fact]
    public async Task RightPasscode_AfterTenWrongOnes_HasToWaitToo()
    {
        using var client = program.Client();
        Assert.Equal(404, await CancelAsync(RunningApplication.Passcode));

        for (var attempt = 0; attempt < 10; attempt++)
        {
            await CancelAsync($"wrong-{attempt}");
        }

        Assert.Equal(429, await CancelAsync(RunningApplication.Passcode));
        using var browser = program.Client();
        using var form = await browser.SignInAsync(RunningApplication.Passcode);
        Assert.Equal((429, true, null), ((int)form.StatusCode, form.Headers.RetryAfter is not null, form.Given(SignInCalls.Cookie)));

        async Task<int> CancelAsync(string passcode)
        {
            client.DefaultRequestHeaders.Authorization = new("Bearer", passcode);
            using var response = await client.PostAsync("/api/v1/operations/none/cancel", null, TestContext.Current.CancellationToken);
            return (int)response.StatusCode;
        }
    }
}
