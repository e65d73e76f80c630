using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Deployment.Own;

public sealed partial class OwnRedisTests
{
    [Fact]
    public async Task Outage_OfARedisServer_IsShownAndReported_WithoutKubernetes()
    {
        using var redis = new PlainRedis();
        await redis.StartAsync();
        await using var demo = OwnSetup.Start("--redis", $"redis://{redis.Address}");
        await demo.BannerAsync();
        await demo.StatusBecomesAsync("/", 200);
        await demo.ReadyToReportAsync();
        await using var browsers = await Browsers.StartAsync();
        var stage = await browsers.OpenAsync($"{demo.Address}stage");
        var console = await browsers.OpenAsync(demo.SignInLink);

        await Expect(console.Locator(".plain-guide")).ToContainTextAsync("kill -STOP PID");
        await console.OpenViewAsync("Setup");
        await console.GetByRole(AriaRole.Button, new() { Name = "Check the setup" }).ClickAsync();
        await Expect(console.Locator(".setup")).ToContainTextAsync("The shop's commands work.");
        Assert.Equal(HttpStatusCode.UnprocessableEntity, (await demo.AskAsync(Requests.Reset)).Status);

        foreach (var (signal, status, title) in
            new[] { (Signals.Stop, 504, "Redis is silent"), (Signals.Kill, 500, "Redis is down") })
        {
            redis.Signal(signal);
            await demo.StatusBecomesAsync("/", status);
            await Expect(stage.Locator("#act")).ToHaveTextAsync(title);
            Assert.DoesNotMatch(KubernetesWords(), await stage.InnerTextAsync("body") + await console.InnerTextAsync("body"));
        }

        await redis.StartAsync();
        await demo.StatusBecomesAsync("/", 200);
        await Until.SeenAsync(
            "the report", () => demo.PageAsync("/report"), page => page.Body.Contains("was down for", StringComparison.Ordinal));
        Assert.DoesNotContain("Warning", demo.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Start_WithoutThePassword_GivesTheReasonOfTheCheck()
    {
        using var redis = new PlainRedis();
        await redis.StartAsync("--requirepass", "secret");
        string[] flags = ["--redis", $"redis://{redis.Address}"];

        await using var demo = DemoProgram.Launch("1", [.. flags, "--Report:Keep=none"]);
        await demo.BannerAsync();

        var check = Assert.Single((await OwnSetup.CheckAsync(flags)).Checks);
        Assert.Contains("requires a password", check.Remedy, StringComparison.Ordinal);
        Assert.Contains($"× my-redis: {check.Summary}\n    {check.Remedy}", demo.Output, StringComparison.Ordinal);
        Assert.Contains("settings for this database are wrong", (await demo.PageAsync("/")).Body, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("READONLY", "--replicaof", "127.0.0.1", "0")]
    [InlineData("NOPERM", "--user", "default", "on", "nopass", "~*", "&*", "+@all", "-@write")]
    public async Task Start_OnARedisThatRefusesWrites_GivesTheReasonOfTheCheck_AndGoesOn(string error, params string[] options)
    {
        const string Origin = "Redis already refused the shop's writes when DemoApp started.";
        using var redis = new PlainRedis();
        await redis.StartAsync(options);
        string[] flags = ["--redis", $"redis://{redis.Address}"];

        await using var demo = DemoProgram.Launch("1", [.. flags, "--Report:Keep=none", .. GenerousLimits.Arguments]);
        await demo.BannerAsync();

        var check = (await OwnSetup.CheckAsync(flags)).Checks[^1];
        Assert.Contains(error, check.Summary, StringComparison.Ordinal);
        Assert.Contains($"× my-redis: {check.Summary}\n    {check.Remedy}", demo.Output, StringComparison.Ordinal);
        Assert.Contains(Origin, WebUtility.HtmlDecode((await demo.PageAsync("/")).Body), StringComparison.Ordinal);
        demo.Http.DefaultRequestHeaders.Accept.ParseAdd("application/json");
        using var problem = await demo.Http.GetAsync(demo.Address, TestContext.Current.CancellationToken);
        var json = JsonNode.Parse(await problem.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!;
        Assert.Equal($"{Origin} Your network is fine.", (string?)json["demo"]);
    }

    [Fact]
    public async Task Start_OnARedisWithAForeignKey_EndsWithTheReasonOfTheCheck()
    {
        const string Reason = "answers, but its key shop:orders has data that DemoApp has not written. DemoApp writes nothing";
        using var redis = new PlainRedis();
        await redis.StartAsync();
        await using var other = await StackExchange.Redis.ConnectionMultiplexer.ConnectAsync(redis.Address);
        await other.GetDatabase().SortedSetAddAsync("shop:orders", "order-1", 1);
        string[] flags = ["--redis", $"redis://{redis.Address}"];

        await using var demo = DemoProgram.Launch("1", [.. flags, "--Report:Keep=none", .. GenerousLimits.Arguments]);

        Assert.Equal(1, await demo.ExitAsync());
        Assert.Contains(Reason, demo.Output, StringComparison.Ordinal);
        Assert.Contains(Reason, Assert.Single((await OwnSetup.CheckAsync(flags)).Checks).Remedy, StringComparison.Ordinal);
        Assert.Equal("shop:orders", Assert.Single(other.GetServers()[0].Keys()).ToString());
    }

    [Fact]
    public async Task Check_OfAUserWithoutPubSub_NamesThePermission_IfTheShopCanFailBack()
    {
        await using var lab = await DemoProgram.StartAsync();
        foreach (var rules in (string[][])[["allchannels", "-@pubsub"], ["resetchannels"]])
        {
            using var redis = new PlainRedis();
            await redis.StartAsync(["--user", "default", "on", "nopass", "~*", "+@all", .. rules]);

            var alone = await OwnSetup.CheckAsync("--redis", $"redis://{redis.Address}");
            var both = await OwnSetup.CheckAsync([.. OwnSetup.Contexts(lab.Kubeconfig), $"--Clusters:0:Testdb={redis.Address}"]);

            Assert.True(alone.Ok);
            var check = Assert.Single(both.Checks, check => check.Name == "failback");
            Assert.Equal(("demo-clustera", "Add these rules to the user's ACL: &shop:* +@pubsub"), (check.Cluster, check.Remedy));
        }
    }

    [Fact]
    public async Task Check_WithoutATarget_SaysWhatItNeeds()
    {
        await using var check = DemoProgram.Launch("1", "check");

        Assert.Equal(1, await check.ExitAsync());
        Assert.Equal(
            "demoapp check needs --context NAME for each of your clusters, or --redis URL. The lab needs no check.", check.Output.Trim());
    }

    [Fact]
    public async Task Check_WithAnInvalidSetting_NamesIt()
    {
        var check = Assert.Single((await OwnSetup.CheckAsync("--redis", "redis://127.0.0.1:1", "--Shop:Queue=0")).Checks);

        Assert.Equal(("DemoApp cannot start.", "Shop:Queue is '0'. Use a whole number from 1 to 100000."), (check.Summary, check.Remedy));
    }

    [Fact]
    [FullTier("It waits for the check's timeouts.")]
    public async Task Check_OfASentinel_BlamesItsPrimary_UntilThatCanBeUsed()
    {
        using PlainRedis primary = new(), sentinel = new();
        await primary.StartAsync("--requirepass", "secret");
        await sentinel.StartSentinelAsync($"sentinel monitor shop {primary.Address.Replace(':', ' ')} 1\nsentinel auth-pass shop secret");
        string[] flags = ["--redis", $"{sentinel.Address},serviceName=shop,password=secret"];
        string[] withNodes = [.. flags, "--Clusters:0:TestdbNodes=127.0.0.1/32"];

        Assert.Contains("TestdbNodes", (await OwnSetup.CheckAsync(flags)).Checks[0].Remedy, StringComparison.Ordinal);
        Assert.True((await OwnSetup.CheckAsync(withNodes)).Ok);
        primary.Signal(Signals.Kill);
        Assert.Contains("names no primary", (await OwnSetup.CheckAsync(withNodes)).Checks[0].Remedy, StringComparison.Ordinal);
    }

    [GeneratedRegex(@"\b(rec|quorum|[Pp]ods?|kubectl|API server)\b")]
    private static partial Regex KubernetesWords();
}
