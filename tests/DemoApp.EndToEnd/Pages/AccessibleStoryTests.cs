using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Tells the story once, and holds each of its states until Chromium and Firefox have checked their pages.</summary>
[Long]
public sealed class AccessibleStoryTests
{
    [Fact]
    public async Task Pages_InEveryStateOfTheStory_CanBeUsedByEveryoneAndKeepThePolicy()
    {
        await using var program = await DemoProgram.StartAsync();
        await using var browsers = await Browsers.StartAsync();
        await using var firefoxProcess = await Firefox.StartAsync();
        var chromium = await ChromiumPages.OpenAsync(browsers, program);
        var firefox = await FirefoxPages.OpenAsync(firefoxProcess, program);
        await Task.WhenAll(chromium.CheckHealthyAsync(), firefox.CheckHealthyAsync());

        await using var cordon = await Cordon.CreateAsync(program);
        await chromium.BreakByKeyboardAsync();
        await Task.WhenAll(chromium.CheckDownAsync(), firefox.CheckDownAsync());

        await cordon.LiftAsync();
        await Task.WhenAll(chromium.CheckSilentAsync(), firefox.CheckSilentAsync());

        await program.DoAsync(Requests.Federate);
        await program.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"testdb-federated"}""");
        await Task.WhenAll(chromium.CheckFederatedAsync(), firefox.CheckFederatedAsync());

        await program.DoAsync(Requests.Repair);
        await chromium.CheckRepairedAsync();
        await chromium.CheckOfflineAsync();

        string[] findings = [.. chromium.Findings.Concat(firefox.Findings).Distinct().Order(StringComparer.Ordinal)];
        Assert.True(findings.Length == 0, string.Join('\n', findings));
    }
}
