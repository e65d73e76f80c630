using System.Net;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>Several replicas: any shows an operation, one runs it, another goes on when that one is gone.</summary>
[Long]
public sealed class ReplicaTests
{
    private const string BreakA = """{"kind":"break","clusters":["demo-clustera"]}""";

    [Fact]
    public async Task Operation_WhoseReplicaIsKilled_IsShownByAnotherAndFinishedByIt()
    {
        await using var lab = await DemoProgram.StartAsync("0.5");
        await using var first = await lab.ReplicaAsync();
        await using var second = await lab.ReplicaAsync();
        var before = await GenerationAsync(lab);

        var begun = await first.AskAsync(BreakA, key: "one break");
        Assert.Equal(HttpStatusCode.Accepted, begun.Status);
        var id = begun.Body.Id();
        await second.OperationAsync(id, "followed", one => one["steps"]![1]!.Status() is "running" or "succeeded");

        var same = await second.AskAsync(BreakA, key: "one break");
        Assert.Equal((HttpStatusCode.Accepted, id), (same.Status, same.Body.Id()));
        var busy = await second.AskAsync("""{"kind":"killPods","cluster":"demo-clustera","pods":1}""");
        Assert.Equal((HttpStatusCode.Conflict, "Already running", $"{OperationCalls.Address}/{id}"), Said(busy));

        await first.KillAsync();
        var ended = await second.OperationAsync(id, "ended", one => one.Status() != "running");
        Assert.Equal("succeeded", ended.Status());
        Assert.All(ended["steps"]!.AsArray(), step => Assert.Contains(step!.Status(), (string[])["succeeded", "skipped"]));
        // Broken once: the patch, and the operator's that clears it.
        Assert.Equal(before + 2, await GenerationAsync(lab));
        var events = await lab.KubectlAsync("-n", "redis", "get", "events", "-o", "jsonpath={range .items[*]}{.reason} {end}");
        Assert.Single(events.Output.Split(' '), "OperationStarted");
        Assert.Single(events.Output.Split(' '), "OperationSucceeded");
    }

    [Fact]
    public async Task Operation_OfAnotherReplica_IsCancelledHereAndGoesOnHereWhenThatOneStops()
    {
        await using var lab = await DemoProgram.StartAsync("0.5");
        await using var first = await lab.ReplicaAsync();
        await using var second = await lab.ReplicaAsync();

        var one = (await first.AskAsync(BreakA)).Body.Id();
        await second.OperationAsync(one, "followed", _ => true);
        Assert.Equal(HttpStatusCode.OK, (await second.AskAsync("", $"/{one}/cancel")).Status);
        await first.OperationAsync(one, "cancelled", view => view.Status() == "cancelled");
        await second.OperationAsync(one, "cancelled", view => view.Status() == "cancelled");

        // The cluster recovers all the same. A reset waits for that; its replica stops in good order, and the other takes over at once.
        var reset = (await first.AskAsync("""{"kind":"reset"}""")).Body.Id();
        await second.OperationAsync(reset, "followed", _ => true);
        Assert.Equal(0, await first.InterruptAsync());
        Assert.Equal("succeeded", (await second.OperationAsync(reset, "ended", view => view.Status() != "running")).Status());
        await Until.SeenAsync("the page", () => second.StatusAsync("/"), status => status == 200);
    }

    [Fact]
    public async Task Story_OfAnotherReplica_IsPausedAndLedHere()
    {
        await using var lab = await DemoProgram.StartAsync("0.05");
        await using var other = await lab.ReplicaAsync();
        var id = (await other.AskAsync("""{"kind":"story","pause":"next"}""")).Body.Id();
        await lab.OperationAsync(id, "followed", one => one["story"]!["next"]!.GetValue<string>() == "break");
        foreach (var (word, seen) in new (string, Func<System.Text.Json.Nodes.JsonNode, bool>)[]
        {
            ("pause", one => one.Status() == "paused"), ("next", one => one["story"]!["act"]!.GetValue<string>() == "watch"),
            ("cancel", one => one.Status() == "cancelled" && one["undo"] is not null),
        })
        {
            Assert.Equal(HttpStatusCode.OK, (await lab.AskAsync("", $"/{id}/{word}")).Status);
            await other.OperationAsync(id, word, seen);
            await lab.OperationAsync(id, word, seen);
        }
    }

    [Fact]
    public async Task EmergencyStop_StopsEveryReplicaAndThoseToCome_UntilItIsLifted()
    {
        await using var lab = await DemoProgram.StartAsync("0.3");
        await using var first = await lab.ReplicaAsync();
        var running = (await first.AskAsync(BreakA)).Body.Id();
        // Pressed at the lab's own program, which sees the same home cluster.
        await lab.OperationAsync(running, "followed", _ => true);
        var pressed = await lab.AskAsync("", "/stop");
        Assert.Equal((HttpStatusCode.OK, null), (pressed.Status, pressed.Body["stop"]!["reason"]));

        Assert.Equal("cancelled", (await first.OperationAsync(running, "ended", one => one.Status() != "running")).Status());
        // What heals may go on, also while the stop is explained: at another replica than it was pressed at.
        var reset = first.DoAsync("""{"kind":"reset"}""");
        await Until.SeenAsync("the stop", () => first.Http.GetStringAsync($"{OperationCalls.Address}/stop"), body => !body.Contains("null}", StringComparison.Ordinal));
        var explained = await first.AskAsync("""{"reason":"wrong cluster"}""", "/stop");
        Assert.Equal(pressed.Body["stop"]!["since"]!.ToString(), explained.Body["stop"]!["since"]!.ToString());
        await Until.SeenAsync(
            "the reason in the public feed", () => lab.Http.GetStringAsync("/api/v1/live"),
            feed => feed.Contains("\"reason\":\"wrong cluster\"", StringComparison.Ordinal));
        await reset;
        await using var late = await lab.ReplicaAsync();
        foreach (var replica in new[] { lab, first, late })
        {
            var refused = await Until.SeenAsync(
                "the refusal", () => replica.AskAsync("""{"kind":"federate"}"""), answer => answer.Status != HttpStatusCode.Accepted);
            Assert.Equal("Emergency stop", refused.Body["title"]!.GetValue<string>());
            Assert.Contains("by presenter (wrong cluster)", refused.Body["detail"]!.GetValue<string>(), StringComparison.Ordinal);
            Assert.Contains("DELETE /api/v1/operations/stop", refused.Body["detail"]!.GetValue<string>(), StringComparison.Ordinal);
        }
        Assert.Equal(HttpStatusCode.OK, (await late.AskAsync("", "/stop", HttpMethod.Delete)).Status);
        var lifted = await Until.SeenAsync(
            "the stop's end", () =>
                first.Http.GetStringAsync($"{OperationCalls.Address}/stop"), body => body.Contains("null", StringComparison.Ordinal));
        Assert.Equal("""{"stop":null}""", lifted);
    }

    [Fact]
    public async Task Starts_AtTheSameMomentOnTwoReplicas_BeginOneOperation()
    {
        await using var lab = await DemoProgram.StartAsync("0.1");
        await using var first = await lab.ReplicaAsync();
        await using var second = await lab.ReplicaAsync();

        var answers = await Task.WhenAll(first.AskAsync(BreakA), second.AskAsync(BreakA), first.AskAsync(BreakA), second.AskAsync(BreakA));

        var begun = Assert.Single(answers, answer => answer.Status == HttpStatusCode.Accepted);
        Assert.All(answers.Except([begun]), answer => Assert.Equal(HttpStatusCode.Conflict, answer.Status));
        foreach (var replica in new[] { first, second, lab })
        {
            await replica.OperationAsync(begun.Body.Id(), "ended", one => one.Status() == "succeeded");
            Assert.Single(await replica.OperationsAsync());
        }
    }

    [Fact]
    public async Task Breaks_OfBothClustersAtTheSameMoment_AreNotBothAcceptedUnconfirmed()
    {
        await using var lab = await DemoProgram.StartAsync("0.05");
        // The usual lease: a machine with much to do may need longer than the tests' short one for a decision.
        await using var first = await lab.ReplicaAsync(null, "--Operations:Lease=00:00:10");
        await using var second = await lab.ReplicaAsync(null, "--Operations:Lease=00:00:10");
        foreach (var (one, other) in new[] { (first, second), (second, first), (first, first) })
        {
            var answers = await Task.WhenAll(one.AskAsync(BreakA), other.AskAsync("""{"kind":"break","clusters":["demo-clusterb"]}"""));

            var refused = Assert.Single(answers, answer => answer.Status != HttpStatusCode.Accepted);
            Assert.Equal((HttpStatusCode.Conflict, "Last healthy cluster"), (refused.Status, refused.Body["title"]!.GetValue<string>()));
            Assert.Contains("No cluster will be left.", refused.Body["detail"]!.GetValue<string>(), StringComparison.Ordinal);
            await lab.DoAsync("""{"kind":"reset"}""");
            await Until.SeenAsync("both well", () => WellAsync(one, other), well => well);
        }
    }

    /// <summary>Each replica has seen both clusters' databases answer.</summary>
    private static async Task<bool> WellAsync(params DemoProgram[] replicas)
    {
        var plans = await Task.WhenAll(replicas.Select(replica => replica.AskAsync(BreakA, "?validateOnly=true")));
        return plans.All(plan => plan.Body["willHappen"]!.ToJsonString().Contains("demo-clusterb keeps serving", StringComparison.Ordinal)
            && plan.Body["allowed"]!.GetValue<bool>());
    }

    private static (HttpStatusCode, string, string) Said((HttpStatusCode Status, System.Text.Json.Nodes.JsonNode Body, Uri?) answer) =>
        (answer.Status, answer.Body["title"]!.GetValue<string>(), answer.Body["operation"]!.GetValue<string>());

    private static async Task<int> GenerationAsync(DemoProgram lab) => int.Parse(
        (await lab.KubectlAsync("-n", "redis", "get", "rec", "demo-clustera", "-o", "jsonpath={.metadata.generation}")).Succeeded().Output,
        System.Globalization.CultureInfo.InvariantCulture);
}
