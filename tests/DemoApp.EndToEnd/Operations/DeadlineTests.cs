using DemoApp.EndToEnd.Running;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Operations;

[Collection(Labs.Clusters)]
[FullTier("Its deadline must outlast the 15 s after which a Pending pod counts as an obstacle.")]
public sealed class DeadlineTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Operation_PastItsDeadline_HasFailedAtItsStep_AndItsButtonSaysWhatItWaitedFor()
    {
        await using var replica = await Lab.ReplicaAsync(null, "--Operations:Deadline=00:00:30");
        await using var browsers = await Browsers.StartAsync();
        var presenter = await browsers.SignInAsync(replica);
        await using var cordon = await Cordon.CreateAsync(Lab);

        await Browsers.PressAsync(presenter, "Break demo-clustera");

        var result = presenter.Locator(".act-choose .result");
        await Expect(result).ToContainTextAsync("Failed: timed out after 30 s, waiting for");
        var ended = (await replica.OperationsAsync())[0]!;
        Assert.Equal("failed", ended.Status());
        var steps = ended["steps"]!.AsArray().Select(step => (Status: step!.Status(), Detail: $"{step!["detail"]}")).ToArray();
        Assert.Equal("succeeded", steps[0].Status);
        Assert.Contains("the pod demo-clustera-", Assert.Single(steps, step => step.Status == "failed").Detail, StringComparison.Ordinal);
        Assert.Equal("skipped", steps[^1].Status);
    }
}
