using System.Net;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Deployment.Workshop;

[Collection(typeof(MostlyWaiting))]
public sealed class TeamConsoleTests
{
    private const string Team = "--Workshop:Team=Owls & <Co>";

    [Fact]
    public async Task Pages_OfATeam_NameIt_AndPointToItsSheet()
    {
        await using var program = await DemoProgram.StartAsync("0.05", Team);

        foreach (var path in (string[])["/", "/admin", "/admin/sign-in", "/drill", "/stage", "/report", "/replay", "/nothing"])
        {
            var page = (await program.PageAsync(path)).Body;
            Assert.DoesNotContain("<Co>", page, StringComparison.Ordinal);
            Assert.Contains("<title>Owls & <Co> · ", WebUtility.HtmlDecode(page), StringComparison.Ordinal);
        }

        using var form = new FormUrlEncodedContent([new("passcode", "another-teams")]);
        using var response = await program.Http.PostAsync("/admin/sign-in", form, TestContext.Current.CancellationToken);
        var refusal = WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
        Assert.Contains("Wrong passcode. Use the one on the sheet of Owls & <Co>.", refusal, StringComparison.Ordinal);
        Assert.DoesNotContain("terminal", refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Guide_OnASmallLaptop_ShowsEachStepsCommandsWhole_AlsoBesideWatchAndFeedback()
    {
        await using var program = await DemoProgram.StartAsync("0.05", Team);
        await using var browsers = await Browsers.StartAsync();
        var console = await browsers.OpenAsync(program.SignInLink, 1366, 640);
        var guide = console.Locator("#guide");
        foreach (var title in (string[])["Connect", "Put something at stake", "Break", "Watch", "Repair", "Clean up"])
        {
            await guide.GetByRole(AriaRole.Button, new() { Name = title, Exact = true }).ClickAsync();
            if (title == "Break")
            {
                await Button(console, "works").ClickAsync();
            }
            await ExpectWholeCommandsAsync(title);
        }
        await guide.GetByRole(AriaRole.Button, new() { Name = "Clean up" }).ClickAsync();

        (await program.BreakByKubectlAsync()).Succeeded();
        await Button(console, "all").ClickAsync();
        await ExpectWholeCommandsAsync("Fail over");
        await Expect(guide.GetByText("rladmin status databases")).ToBeInViewportAsync();

        (await program.KubectlAsync("label", "svc", "testdb", "federation=true")).Succeeded();
        await Expect(guide.Locator(".team-feedback p")).ToContainTextAsync("demo-clustera has the label federation=true");
        await Expect(guide.Locator(".team-feedback code")).ToBeHiddenAsync();
        await guide.GetByText("Show the fix").ClickAsync();
        await Expect(guide.Locator(".team-feedback code")).ToHaveTextAsync("kubectl label svc testdb federation=yes --overwrite");
        await ExpectWholeCommandsAsync("Fail over");
        browsers.AssertNoComplaints();

        async Task ExpectWholeCommandsAsync(string title)
        {
            await Expect(guide.Locator("[aria-current=step]")).ToHaveTextAsync(title);
            await Expect(guide.Locator(".team-commands code").First).ToBeInViewportAsync(new() { Ratio = 1 });
            await Expect(guide.Locator(".team-commands code").Last).ToBeInViewportAsync(new() { Ratio = 1 });
        }
    }

    [Fact]
    public async Task OpenConsole_AfterARestartWithOrWithoutTheTeam_HasTheGuideThatFits()
    {
        var urls = $"--Urls=http://127.0.0.1:{FreePort.Next()}";
        await using var alone = await DemoProgram.StartAsync("0.05", urls);
        await using var browsers = await Browsers.StartAsync();
        var console = await browsers.OpenAsync(alone.SignInLink, 1440, 900);
        await ExpectConsoleAsync("DemoApp", "Break demo-clustera");

        await alone.InterruptAsync();
        await using var withTeam = await DemoProgram.RestartAsync(alone, urls, Team);
        await ExpectConsoleAsync("Owls & <Co>", "Put something at stake");

        await withTeam.InterruptAsync();
        await using var aloneAgain = await DemoProgram.RestartAsync(withTeam, urls);
        await ExpectConsoleAsync("DemoApp", "Break demo-clustera");

        async Task ExpectConsoleAsync(string heading, string button)
        {
            await Expect(console.Locator("h1")).ToHaveTextAsync(heading);
            await Expect(Button(console, button)).ToBeVisibleAsync();
            // These views load last, and a module that fails to load would reload the page too.
            await Expect(console.Locator("#view-kubectl .cluster").First).ToBeAttachedAsync();
        }
    }

    [Fact]
    public async Task Question_InABrowserWithoutTheShop_Counts_OutlastsAReload_AndStaysDecidedAfterStartOver()
    {
        await using var program = await DemoProgram.StartAsync("0.05", Team);
        await using var browsers = await Browsers.StartAsync();
        var console = await browsers.OpenAsync(program.SignInLink, 683, 640);
        var (guide, commands) = (console.Locator("#guide"), console.Locator(".team-commands"));
        await Button(console, "Break").ClickAsync();
        await Expect(Button(console, "works")).ToBeVisibleAsync();
        await Expect(commands).ToBeHiddenAsync();
        await console.Context.ClearCookiesAsync(new() { Name = "cart" });

        await Button(console, "gets connection refused").ClickAsync();
        await Expect(console.Locator("button.guide-button")).ToBeFocusedAsync();
        await Button(console, "Change your prediction").ClickAsync();
        await Button(console, "works").ClickAsync();
        await Expect(commands).ToContainTextAsync("clusterRecovery");
        await console.ReloadAsync();
        (await program.BreakByKubectlAsync()).Succeeded();

        await Expect(guide.Locator(".team-recap"))
            .ToContainTextAsync("You predicted: works. The shop timed out, although all 3 pods were ready");
        var pods = JsonNode.Parse(await program.Http.GetStringAsync("/api/v1/progress", TestContext.Current.CancellationToken))!;
        Assert.Equal("""{"works":1,"refused":0,"timesOut":0}""", pods["predictions"]![0]!["counts"]!.ToJsonString());
        await Expect(commands).ToBeHiddenAsync();
        await Button(console, "skip").ClickAsync();
        await Expect(commands).ToContainTextAsync("kind: Service");

        await program.DoAsync(Requests.Reset);
        await Expect(guide.Locator("[aria-current=step]")).ToHaveTextAsync("Put something at stake");
        await Button(console, "Break").ClickAsync();
        await Expect(commands).ToContainTextAsync("clusterRecovery");
        await Expect(commands).ToBeVisibleAsync();
        await Expect(Button(console, "works")).ToBeHiddenAsync();
        browsers.AssertNoComplaints();
    }

    [Fact]
    [FullTier("It plays the handout's outage at the default pace.")]
    public async Task Guide_WhoseCommandsArePasted_LeadsToTheDrills_AndTheReportHasCheckedTheCart()
    {
        await using var program = await DemoProgram.StartAsync("1", Team);
        await using var browsers = await Browsers.StartAsync();
        var console = await browsers.OpenAsync(program.SignInLink, 1440, 900);
        await console.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        var step = console.Locator("#guide [aria-current=step]");

        await PasteAsync("Connect");
        await PasteAsync("Put something at stake");
        await console.FrameLocator("#shop iframe").GetByRole(AriaRole.Button, new() { Name = "Add Majority Mug" }).ClickAsync();
        await Button(console, "times out").ClickAsync();
        await PasteAsync("Break");
        await PasteAsync("Watch");
        await Button(console, "all").ClickAsync();
        await PasteAsync("Fail over");
        await Expect(console.Locator(".team-recap")).ToContainTextAsync("You predicted: all. Some got a reply");
        await Expect(console.Locator(".team-commands")).ToContainTextAsync("kind: Job");
        Assert.Contains("clients-", await PasteAsync("Fail over"), StringComparison.Ordinal);
        await Button(console, "Go on: why the shop does not hang").ClickAsync();
        await Expect(console.Locator(".team-recap")).ToContainTextAsync("it reconnects until a connection answers");
        await Expect(console.Locator("#guide .entry-note:not([hidden])")).ToHaveCountAsync(0);
        await Expect(console.FrameLocator("#shop iframe").Locator("#cart")).ToContainTextAsync("Majority Mug");
        Assert.StartsWith("world", await PasteAsync("Repair"), StringComparison.Ordinal);
        Assert.StartsWith("world", await PasteAsync("Clean up"), StringComparison.Ordinal);

        await Expect(step).ToHaveTextAsync("First drill");
        await Expect(console.Locator("#guide [data-done]")).ToHaveCountAsync(7);
        var report = await Until.SeenAsync(
            "the end of the run", async () => JsonNode.Parse(await program.Http.GetStringAsync("/api/v1/report"))!,
            seen => seen.Status() == "ended");
        Assert.Equal(0, (int?)report["headline"]!["writesLost"]);
        Assert.InRange((int)report["writeCoverage"]!["checked"]!, 1, int.MaxValue);
        browsers.AssertNoComplaints();

        async Task<string> PasteAsync(string title)
        {
            await Expect(step).ToHaveTextAsync(title);
            await console.Locator("button.guide-button").ClickAsync();
            await Expect(console.Locator("button.guide-button")).ToHaveTextAsync("Copied");
            var lines = await console.EvaluateAsync<string>("() => navigator.clipboard.readText()");
            return (await Tool.RunAsync("bash", ["-ec", lines], TimeSpan.FromMinutes(3), LabTools.Environment(program))).Succeeded().Output;
        }
    }

    private static ILocator Button(IPage console, string name) =>
        console.Locator("#guide").GetByRole(AriaRole.Button, new() { Name = name, Exact = true });
}
