using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using DemoApp.Features.Talk.Setup;
using DemoApp.Lab.Controllers;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Own;

/// <summary>Plays two whole setups of Redis Enterprise with two contexts.</summary>
[StartsEarly]
[FullTier("It rehearses whole outages on each profile of real clusters.")]
public sealed class RealProfileTests
{
    private static readonly LabVariant Workshop = new() { RefusesUntilRepair = true, LacksRedb = true, LacksReaadb = true };

    private static readonly LabVariant CurrentOperator =
        new() { StartsPodsInParallel = true, RecoversByItself = true, ServesWhileTerminating = true, LacksRedb = true };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task StoryAndLessons_OnAProfile_EndWithWhatTheRoomSaw(bool isCurrent)
    {
        await using var lab = await DemoProgram.Host("0.1", isCurrent ? CurrentOperator : Workshop).WhenHealthyAsync();
        await using var demo = await OwnSetup.Start([.. OwnSetup.Contexts(lab.Kubeconfig), .. OwnSetup.Peers]).WhenHealthyAsync();

        var id = await demo.BeginAsync("""{"kind":"story","pause":1}""");
        await demo.StatusBecomesAsync("/", 500);
        var story = await demo.OperationAsync(id, "to end", view => view["finishedAt"] is not null);

        Assert.True(story.Status() == "succeeded", $"{story}");
        Assert.Equal(!isCurrent, (await demo.OperationsAsync()).Any(operation => $"{operation!["kind"]}" == "repair"));
        var live = JsonNode.Parse(await demo.Http.GetStringAsync("/api/v1/live", TestContext.Current.CancellationToken))!;
        // The workshop's database is never silent. One that returns by itself may serve again before any call has timed out.
        var hasTimedOut = isCurrent && (bool)live["clusters"]![0]!["diagnosis"]!["incident"]!["timedOut"]!;
        var takeaway = hasTimedOut ? "Every call needs a short timeout." : "Every call needs error handling.";
        Assert.Equal(takeaway, $"{live["outage"]!["ending"]!["takeaways"]![1]}");
        foreach (var lesson in (string[])["lose-one-pod", "break-prepared", "cut-the-link"])
        {
            id = await demo.BeginAsync($$"""{"kind":"lesson","lesson":"{{lesson}}"}""");
            var played = await demo.OperationAsync(id, "to end", view => view["finishedAt"] is not null);
            Assert.True(played.Status() == "succeeded" && (bool)played["lesson"]!["asAnnounced"]!, $"{played}");
        }
    }

    [Theory]
    [InlineData(true, "If a cluster recovery has left it down")]
    [InlineData(false, "has not served since a cluster recovery")]
    public async Task CheckAndBanner_OnAClusterThatWasLeftBroken_NameItsRepairFirst(bool lacksRedb, string finding)
    {
        const string repair = "exec demo-clustera-0 -- rladmin recover";
        await using var lab = await DemoProgram.Host("0.05", Workshop with { LacksRedb = lacksRedb }).WhenHealthyAsync();
        (await lab.KubectlAsync("-n", "redis", "patch", "rec/demo-clustera", "--type=merge", "-p", """{"spec":{"clusterRecovery":true}}"""))
            .Succeeded();
        await Until.SeenAsync("the end of the recovery", lab.ClusterAsync, cluster => cluster.AwaitsRepair());

        var report = await OwnSetup.CheckAsync(OwnSetup.Contexts(lab.Kubeconfig));
        await using var demo = OwnSetup.Start(OwnSetup.Contexts(lab.Kubeconfig));
        await demo.BannerAsync();

        var failure = Assert.Single(report.Checks, check => check.Status == CheckStatus.Fail);
        var beforeAnyName = $"{failure.Summary} {failure.Remedy}".Split("Clusters:0")[0];
        Assert.Contains(finding, beforeAnyName, StringComparison.Ordinal);
        Assert.Contains(repair, beforeAnyName, StringComparison.Ordinal);
        Assert.Contains(repair, demo.Output, StringComparison.Ordinal);
    }
}
