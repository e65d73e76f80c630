using Xunit;
using Xunit.Sdk;

namespace DemoApp.Tests.Running;

/// <summary>A run that has failed ends soon, and names the first cause.</summary>
public sealed class RedRunTests
{
    [Fact]
    public async Task Fixture_ThatHasFailed_IsNotStartedAgain_AndNamesTheCause()
    {
        var starts = 0;
        var cause = await Assert.ThrowsAsync<IOException>(() => FailedFixtures.GuardAsync("A broken lab", StartAsync));

        var later = await Assert.ThrowsAsync<InvalidOperationException>(() => FailedFixtures.GuardAsync("A broken lab", StartAsync));

        Assert.Equal($"A broken lab has already failed in {TestContext.Current.Test!.TestDisplayName}: start 1", later.Message);
        Assert.Equal((1, cause), (starts, later.InnerException));
        Assert.Equal(7, await FailedFixtures.GuardAsync("Another lab", () => Task.FromResult(7)));

        Task StartAsync() => throw new IOException($"start {++starts}");
    }

    [Fact]
    public async Task Fixture_WhoseToolIsMissing_HasNotFailed()
    {
        var start = FailedFixtures.GuardAsync("A missing browser", () => Task.FromException(SkipException.ForSkip("it is missing")));
        await start.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        Assert.IsType<SkipException>(start.Exception?.InnerException);
        Assert.Equal(7, await FailedFixtures.GuardAsync("A missing browser", () => Task.FromResult(7)));
    }

    [Fact]
    public void Wait_GetsLessTime_OnlyAfterTheSameWaitHasTimedOut()
    {
        var limits = new WaitLimits(TimeSpan.FromMinutes(2));
        Assert.Equal(120, limits.Get("the pod").TotalSeconds);

        Assert.Equal("Not seen within 120 s: the pod.", limits.RecordTimeout("the pod", "FirstTest"));

        Assert.Equal((20, 120), (limits.Get("the pod").TotalSeconds, limits.Get("the page").TotalSeconds));
        Assert.Equal(
            "Not seen within 20 s: the pod. It had less time, because the same wait has failed in FirstTest. Read that failure first.",
            limits.RecordTimeout("the pod", "SecondTest"));
    }

    [Fact]
    [CiTier]
    public async Task Program_WhoseLabFailsDuringTheStart_NamesTheReason()
    {
        var folder = Directory.CreateTempSubdirectory("demoapp-start-");
        var kubeconfig = Path.Combine(folder.FullName, "given");
        await File.WriteAllTextAsync(kubeconfig, $$$"""
            current-context: a
            contexts: [{name: a, context: {cluster: a, user: a}}, {name: b, context: {cluster: b, user: a}}]
            clusters:
            - {name: a, cluster: {server: 'http://127.0.0.1:{{{FreePort.Next()}}}'}}
            - {name: b, cluster: {server: 'http://127.0.0.1:{{{FreePort.Next()}}}'}}
            users: [{name: a, user: {token: test}}]
            """, TestContext.Current.CancellationToken);
        await using (var program = new RunningApplication($"--Lab:Kubeconfig={kubeconfig}"))
        {
            var error = await Assert.ThrowsAsync<InvalidOperationException>(async () => await program.InitializeAsync());

            Assert.Contains("The program ended with 1. Its lab could not run: ", error.Message, StringComparison.Ordinal);
        }
        folder.Delete(recursive: true);
    }
}
