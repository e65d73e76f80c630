using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Operations;

/// <summary>The guards and the results of operations as a presenter sees them, without a terminal.</summary>
[Collection(Labs.Console)]
public sealed class ConsoleTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Console_OfAPresenter_HasALimitAndAnEmergencyStopThatIsExplainedAfterwards()
    {
        var browsers = await BrowsersAsync();
        var presenter = await browsers.SignInAsync(Lab);
        var anyone = await browsers.OpenAsync($"{Lab.Address}admin", 390, 844, ColorScheme.Dark);
        await Expect(anyone.Locator("section.stop")).ToBeHiddenAsync();

        await using var cordon = await Cordon.CreateAsync(Lab);
        await presenter.GetByLabel("Time limit").SelectOptionAsync("repair PT5M");
        await Expect(presenter.Locator(".other-actions .plan-list")).ToContainTextAsync("still down after 5 min, it is repaired once");
        await Browsers.KeepAsync(presenter, "limit-presenter");
        await Browsers.PressAsync(presenter, "Break demo-clustera");
        await Expect(presenter.Locator(".operations")).ToContainTextAsync("time limit: will repair at");

        await presenter.GetByRole(AriaRole.Button, new() { Name = "Emergency stop" }).ClickAsync();
        await Expect(presenter.Locator(".operations")).ToContainTextAsync("Cancelled after");
        await Expect(anyone.Locator(".stop-held")).ToContainTextAsync("By presenter at");
        // Typed without another click.
        await Expect(presenter.GetByLabel("Reason (shown to everyone)")).ToBeFocusedAsync();
        await presenter.Keyboard.TypeAsync("wrong cluster");
        await presenter.Keyboard.PressAsync("Enter");
        await Expect(anyone.Locator(".stop-held")).ToContainTextAsync("Emergency stop: wrong cluster");
        await Expect(anyone.GetByRole(AriaRole.Button, new() { Name = "Lift the stop" })).ToBeHiddenAsync();
        await presenter.OpenFormAsync("Fail over");
        await Expect(presenter.Locator(".other-actions .plan-reasons")).ToContainTextAsync("Stopped at");
        await Browsers.KeepAsync(presenter, "stopped-presenter");
        await Browsers.KeepAsync(anyone, "stopped-anyone");

        await presenter.GetByRole(AriaRole.Button, new() { Name = "Lift the stop" }).ClickAsync();
        await Expect(anyone.Locator("section.stop")).ToBeHiddenAsync();
        await Expect(presenter.Locator(".other-actions .plan-reasons")).ToBeHiddenAsync();
        browsers.AssertNoComplaints();
    }

    [Fact]
    public async Task Button_WhileClustersChange_NeverGoesOutUnderThePress()
    {
        var browsers = await BrowsersAsync();
        var presenter = await browsers.SignInAsync(Lab);
        var button = presenter.GetByRole(AriaRole.Button, new() { Name = "Break demo-clustera" });
        await Expect(button).ToBeEnabledAsync();
        await button.EvaluateAsync(
            "button => new MutationObserver(() => button.ariaDescription = 'was out').observe(button, { attributeFilter: ['disabled'] })");

        await Lab.DoAsync("""{"kind":"route","cluster":"demo-clusterb","service":"group"}""");

        await Expect(presenter.Locator(".cluster").Last.Locator(".route-service")).ToHaveTextAsync("group");
        await Expect(presenter.Locator(".operations")).ToContainTextAsync("Route switched");
        Assert.Null(await button.GetAttributeAsync("aria-description"));
        await Expect(button).ToBeEnabledAsync();
    }

    [Fact]
    public async Task Undo_StandsBesideTheResultUntilItIsDone()
    {
        var browsers = await BrowsersAsync();
        var presenter = await browsers.SignInAsync(Lab);
        await presenter.OpenFormAsync("Fail over");
        await presenter.GetByLabel("Switch a shop").CheckAsync();
        await presenter.GetByRole(AriaRole.Combobox, new() { Name = "Via" }).SelectOptionAsync("group");

        await Browsers.PressAsync(presenter, "Fail over demo-clustera via group");

        var result = presenter.Locator(".act-choose .result");
        await Expect(result).ToContainTextAsync("Route switched in ");
        await result.GetByRole(AriaRole.Button, new() { Name = "Undo", Exact = true }).ClickAsync();
        await Expect(result).ToContainTextAsync("The shop in demo-clustera switches to the local database");
        await Browsers.KeepAsync(presenter, "undo-presenter");
        await result.GetByRole(AriaRole.Button, new() { Name = "Confirm undo" }).ClickAsync();
        await Expect(result).ToContainTextAsync("Undone in ");
        await Expect(result.GetByRole(AriaRole.Button)).ToHaveCountAsync(0);
        await Expect(presenter.Locator(".cluster").First.Locator(".route-service")).ToHaveTextAsync("testdb");
        browsers.AssertNoComplaints();
    }

    [Fact]
    public async Task Fault_StartedByItsButton_GetsTheRightAdvice_AndEndsFromTheGuide()
    {
        var browsers = await BrowsersAsync();
        var presenter = await browsers.SignInAsync(Lab);
        await presenter.GetByLabel("Silent database").CheckAsync();
        await presenter.GetByLabel("Time limit").SelectOptionAsync("endFault PT5M");
        await Expect(presenter.Locator(".act-kubectl")).ToContainTextAsync(new Regex("chaos", RegexOptions.IgnoreCase));

        await Browsers.PressAsync(presenter, "Inject the fault into demo-clustera");

        await presenter.DatabaseIsAsync("Silent");
        await Expect(presenter.Locator(".act-choose .result").GetByRole(AriaRole.Button, new() { Name = "Undo" })).ToBeVisibleAsync();
        await presenter.BackToTheGuideAsync();
        await Expect(presenter.Locator(".commands")).ToContainTextAsync("delete networkchaos");
        await Expect(presenter.Locator(".commands")).Not.ToContainTextAsync("rladmin");

        await Browsers.PressAsync(presenter, "End fault in demo-clustera");
        await presenter.DatabaseIsAsync("Serving");
        browsers.AssertNoComplaints();
    }

    [Fact]
    public async Task Fault_StartedWithKubectl_MarksTheActBreak_AndGetsItsAdvice()
    {
        var presenter = await (await BrowsersAsync()).SignInAsync(Lab);

        (await Lab.KubectlAsync("apply", "-f", Path.Combine(Repository.Root, "k8s", "chaos", "testdb-dead-connections.yaml"))).Succeeded();

        await Expect(presenter.Locator(".guide-advice")).ToContainTextAsync("until their clients replace them");
        await Expect(presenter.Locator(".entries [aria-current]")).ToHaveTextAsync("Break");
    }
}
