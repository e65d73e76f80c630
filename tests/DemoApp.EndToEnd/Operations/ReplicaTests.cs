using System.Net;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>
/// Several replicas: any shows an operation, one runs it, another goes on when that one is gone. The lab's own program is one of them.
/// </summary>
[StartsEarly]
public sealed class ReplicaTests(ReplicaTests.LabWithReplica shared) : SharedLabTests(shared), IClassFixture<ReplicaTests.LabWithReplica>
{
    private const string BreakA = Requests.Break;

    private DemoProgram Replica { get; } = shared.Replica;

    protected override async ValueTask PrepareAsync()
    {
        await Replica.HealthyAsync();
        await BothAllowABreakAsync();
    }

    [Fact]
    public async Task Operation_WhoseReplicaIsKilled_IsShownByAnotherAndFinishedByIt()
    {
        await using var first = await Lab.LaunchReplicaAsync();
        await using var cordon = await Cordon.CreateAsync(Lab);
        var before = await GenerationAsync(Lab);

        var id = await first.BeginAsync(BreakA, key: "one break");
        await Replica.OperationAsync(id, "followed", one => one["steps"]![1]!.Status() is "running" or "succeeded");

        Assert.Equal(id, await Replica.BeginAsync(BreakA, key: "one break"));
        var busy = await Replica.AskAsync("""{"kind":"killPods","cluster":"demo-clustera","pods":1}""");
        Assert.Equal((HttpStatusCode.Conflict, "Already running", $"{OperationCalls.Address}/{id}"), Said(busy));

        await first.KillAsync();
        await cordon.LiftAsync();
        var ended = await Replica.EndedAsync(id);
        Assert.Equal("succeeded", ended.Status());
        Assert.All(
            ended["steps"]!.AsArray(), step => Assert.Contains(step!.Status(), (string[])["succeeded", "skipped"]), throwIfEmpty: true);
        // Broken once: the patch, and the operator's that clears it.
        Assert.Equal(before + 2, await GenerationAsync(Lab));
        Assert.Equal(["OperationStarted", "OperationSucceeded"], await Lab.EventReasonsAsync(id));
    }

    [Fact]
    public async Task Operation_OfAnotherReplica_IsCancelledHereAndGoesOnHereWhenThatOneStops()
    {
        await using var first = await Lab.ReplicaAsync();
        await using var cordon = await Cordon.CreateAsync(Lab);

        var one = await first.BeginAsync(BreakA);
        await Replica.OperationAsync(one, "followed", view => view["steps"]![1]!.Status() is "running" or "succeeded");
        Assert.Equal(HttpStatusCode.OK, (await Replica.AskAsync("", $"/{one}/cancel")).Status);
        await first.EndedAsync(one, "cancelled");
        await Replica.EndedAsync(one, "cancelled");

        // The cluster recovers all the same. A reset waits for that; its replica stops in good order, and another takes over.
        var reset = await first.BeginAsync(Requests.Reset);
        await Replica.OperationAsync(reset, "followed", view => view.Status() == "running");
        Assert.Equal(0, await first.InterruptAsync());
        await cordon.LiftAsync();
        Assert.Equal("succeeded", (await Replica.EndedAsync(reset)).Status());
        await Replica.StatusBecomesAsync("/", 200);
    }

    [Fact]
    public async Task Story_OfAnotherReplica_IsPausedAndLedHere()
    {
        var id = await Replica.BeginAsync("""{"kind":"story","pause":"next"}""");
        await Lab.OperationAsync(id, "followed", one => one["story"]!["next"]!.GetValue<string>() == "break");
        foreach (var (word, seen) in new (string, Func<System.Text.Json.Nodes.JsonNode, bool>)[]
        {
            ("pause", one => one.Status() == "paused"), ("next", one => one["story"]!["act"]!.GetValue<string>() == "watch"),
            ("cancel", one => one.Status() == "cancelled" && one["undo"] is not null),
        })
        {
            Assert.Equal(HttpStatusCode.OK, (await Lab.AskAsync("", $"/{id}/{word}")).Status);
            await Replica.OperationAsync(id, word, seen);
            await Lab.OperationAsync(id, word, seen);
        }
    }

    [Fact]
    public async Task Story_WhoseReplicaWasKilled_ObeysAPressThatCameBeforeTheTakeover()
    {
        await using var first = await Lab.LaunchReplicaAsync();
        var id = await first.BeginAsync("""{"kind":"story","pause":"next"}""");
        await Replica.OperationAsync(id, "followed", one => $"{one["story"]!["next"]}" == "break");

        await first.KillAsync();
        Assert.Equal(HttpStatusCode.OK, (await Replica.AskAsync("", $"/{id}/pause")).Status);

        await Replica.OperationAsync(id, "paused", one => one.Status() == "paused");
        await Replica.AskAsync("", $"/{id}/cancel");
        await Lab.EndedAsync(id, "cancelled");
    }

    [Fact]
    public async Task EmergencyStop_StopsEveryReplicaAndThoseToCome_UntilItIsLifted()
    {
        await using var cordon = await Cordon.CreateAsync(Lab);
        var running = await Replica.BeginAsync(BreakA);
        await Lab.OperationAsync(running, "followed", one => one["steps"]![1]!.Status() is "running" or "succeeded");
        var pressed = await Lab.AskAsync("", "/stop");
        Assert.Equal((HttpStatusCode.OK, null), (pressed.Status, pressed.Body["stop"]!["reason"]));

        Assert.Equal("cancelled", (await Replica.EndedAsync(running)).Status());
        // What heals may go on, also while the stop is explained: at another replica than it was pressed at.
        await StopAsync(Replica, isPressed: true);
        var reset = await Replica.BeginAsync(Requests.Reset);
        var explained = await Replica.AskAsync("""{"reason":"wrong cluster"}""", "/stop");
        Assert.Equal(pressed.Body["stop"]!["since"]!.ToString(), explained.Body["stop"]!["since"]!.ToString());
        await Until.SeenAsync(
            "the reason in the public feed", () => Lab.Http.GetStringAsync("/api/v1/live"),
            feed => feed.Contains("\"reason\":\"wrong cluster\"", StringComparison.Ordinal));
        await cordon.LiftAsync();
        Assert.Equal("succeeded", (await Replica.EndedAsync(reset)).Status());

        await using var late = await Lab.ReplicaAsync();
        foreach (var replica in new[] { Lab, Replica, late })
        {
            var refused = await replica.AskAsync(Requests.Federate);
            Assert.Equal("Emergency stop", $"{refused.Body["title"]}");
            Assert.Contains("by presenter (wrong cluster)", refused.Body["detail"]!.GetValue<string>(), StringComparison.Ordinal);
            Assert.Contains("Until the stop is lifted", refused.Body["detail"]!.GetValue<string>(), StringComparison.Ordinal);
        }
        Assert.Equal(HttpStatusCode.OK, (await late.AskAsync("", "/stop", HttpMethod.Delete)).Status);
        await StopAsync(Replica, isPressed: false);
    }

    [Fact]
    public async Task Starts_AtTheSameMomentOnTwoReplicas_BeginOneOperation()
    {
        await using var cordon = await Cordon.CreateAsync(Lab);
        var before = await Lab.OperationIdsAsync();

        var answers = await Task.WhenAll(Lab.AskAsync(BreakA), Replica.AskAsync(BreakA), Lab.AskAsync(BreakA), Replica.AskAsync(BreakA));

        var begun = Assert.Single(answers, answer => answer.Status == HttpStatusCode.Accepted);
        Assert.All(answers.Except([begun]), answer => Assert.Equal(HttpStatusCode.Conflict, answer.Status));
        await cordon.LiftAsync();
        foreach (var replica in new[] { Lab, Replica })
        {
            await replica.EndedAsync(begun.Body.Id(), "succeeded");
            Assert.Equal([begun.Body.Id()], (await replica.OperationIdsAsync()).Except(before));
        }
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public async Task Breaks_OfBothClustersAtTheSameMoment_AreNotBothAcceptedUnconfirmed(bool firstAtReplica, bool secondAtReplica)
    {
        var answers = await Task.WhenAll(
            (firstAtReplica ? Replica : Lab).AskAsync(BreakA),
            (secondAtReplica ? Replica : Lab).AskAsync("""{"kind":"break","clusters":["demo-clusterb"]}"""));

        var refused = Assert.Single(answers, answer => answer.Status != HttpStatusCode.Accepted);
        Assert.Equal((HttpStatusCode.Conflict, "Last healthy cluster"), (refused.Status, refused.Body["title"]!.GetValue<string>()));
        // The rec and the operation come through different watches, so a replica may see the recovery before it knows of the break.
        var broken = refused == answers[0] ? "demo-clusterb" : "demo-clustera";
        Assert.Matches($"no cluster will be left|Only {broken} still serves, but it is not healthy", $"{refused.Body["detail"]}");
        await Lab.EndedAsync(answers.Single(answer => answer != refused).Body.Id());
    }

    private static Task StopAsync(DemoProgram replica, bool isPressed) => Until.SeenAsync(
        isPressed ? "the stop" : "the stop's end", () => replica.Http.GetStringAsync($"{OperationCalls.Address}/stop"),
        body => body == """{"stop":null}""" != isPressed);

    /// <summary>Waits until both programs have seen the last reset end, and both databases answer.</summary>
    private Task BothAllowABreakAsync() => Task.WhenAll(new[] { Lab, Replica }.Select(replica => Until.SeenAsync(
        "a plan that allows a break", async () => (await replica.AskAsync(BreakA, "?validateOnly=true")).Body,
        plan => plan["allowed"]!.GetValue<bool>()
            && plan["willHappen"]!.ToJsonString().Contains("demo-clusterb keeps serving", StringComparison.Ordinal))));

    private static (HttpStatusCode, string, string) Said((HttpStatusCode Status, System.Text.Json.Nodes.JsonNode Body, Uri?) answer) =>
        (answer.Status, answer.Body["title"]!.GetValue<string>(), answer.Body["operation"]!.GetValue<string>());

    private static async Task<int> GenerationAsync(DemoProgram lab) => int.Parse(
        (await lab.KubectlAsync("-n", "redis", "get", "rec", "demo-clustera", "-o", "jsonpath={.metadata.generation}")).Succeeded().Output,
        System.Globalization.CultureInfo.InvariantCulture);

    public sealed class LabWithReplica : SharedLab
    {
        internal DemoProgram Replica { get; private set; } = null!;

        public override async ValueTask InitializeAsync()
        {
            await base.InitializeAsync();
            Replica = await Program.ReplicaAsync();
        }

        public override async ValueTask DisposeAsync()
        {
            await (Replica?.DisposeAsync() ?? ValueTask.CompletedTask);
            await base.DisposeAsync();
        }
    }
}
