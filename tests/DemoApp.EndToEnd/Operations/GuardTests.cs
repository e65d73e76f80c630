using System.Net;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>What heals by itself, what is taken back, and what ends what does not end.</summary>
[Collection(Labs.Operations)]
public sealed class GuardTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Break_WithATimeLimit_IsHealedByTheFederationWhenItHasPassedAndNotWhenSomeoneWasFirst()
    {
        var broken = await Lab.BeginAsync("""{"kind":"break","clusters":["demo-clustera"],"timeLimit":3,"then":"federate"}""");

        var limit = (await Lab.OperationAsync(broken, "healed by itself", one => one["timeLimit"]!.Status() == "started"))["timeLimit"]!;
        var healing = await Lab.OperationAsync(limit["operations"]![0]!.GetValue<string>(), "ended", one => one.Status() != "running");
        Assert.Equal(
            ("federate", "succeeded", $"time limit of operation {broken}"), (healing["kind"]!.GetValue<string>(), healing.Status(), healing["by"]!.GetValue<string>()));
        await Until.SeenAsync("the page, from the other cluster", () => Lab.StatusAsync("/"), status => status == 200);
        await Until.SeenAsync(
            "its Event", async () => (await Lab.KubectlAsync("-n", "redis", "get", "events", "-o", "jsonpath={.items[*].message}")).Output,
            said => said.Contains($"requested by time limit of operation {broken}", StringComparison.Ordinal));

        await Lab.DoAsync("""{"kind":"reset"}""");
        var next = await Lab.BeginAsync("""{"kind":"break","clusters":["demo-clustera"],"timeLimit":"PT10M","then":"repair"}""");
        await Lab.EndedAsync(next, "succeeded");
        await Lab.DoAsync("""{"kind":"repair","cluster":"demo-clustera"}""");
        await Lab.OperationAsync(next, "healed by a person", one => one["timeLimit"]!.Status() == "not needed");
    }

    /// <summary>It is listed a moment before its first step: a presenter who sees the wrong cluster's name can press that quickly.</summary>
    [Theory]
    [InlineData("/stop")]
    [InlineData("/{id}/cancel")]
    public async Task Break_StoppedTheMomentItIsListed_DoesNothingMore(string stop)
    {
        for (var attempt = 0; attempt < 2; attempt++)
        {
            await using var cordon = await Cordon.CreateAsync(Lab);
            var before = await Lab.OperationIdsAsync();
            var begun = Lab.BeginAsync(Requests.Break);
            var listed = await Until.SeenAsync(
                "the break", async () => (await Lab.OperationIdsAsync()).Except(before).FirstOrDefault(),
                found => found is not null || begun.IsFaulted);
            // A refused break is never listed, and its error has the reason.
            var id = listed ?? await begun;

            Assert.Equal(HttpStatusCode.OK, (await Lab.AskAsync("", stop.Replace("{id}", id, StringComparison.Ordinal))).Status);

            Assert.Equal(id, await begun);
            Assert.Equal("cancelled", (await Lab.OperationAsync(id, "ended", one => one.Status() != "running")).Status());
            await Lab.LiftStopAsync();
            await cordon.LiftAsync();
            await Lab.DoAsync("""{"kind":"reset"}""");
        }
    }

    [Fact]
    public async Task Undo_TakesBackRouteFederationAndBreak_AndSaysWhyNotOthers()
    {
        var federated = await BegunAsync(Lab, """{"kind":"federate","clusters":["demo-clustera"]}""");
        var routed = await BegunAsync(Lab, """{"kind":"route","service":"group"}""");

        var plan = await Lab.AskAsync("", $"/{routed}/undo?validateOnly=true");
        Assert.Equal((HttpStatusCode.UnprocessableEntity, "Cannot be done"), (plan.Status, plan.Body["title"]!.GetValue<string>()));
        var one = await BegunAsync(Lab, """{"kind":"route","cluster":"demo-clustera","service":"testdb"}""");
        plan = await Lab.AskAsync("", $"/{one}/undo?validateOnly=true");
        Assert.True(plan.Status == HttpStatusCode.OK, $"{plan.Status} {plan.Body}");
        Assert.Equal(("route", "group"), (plan.Body["kind"]!.GetValue<string>(), plan.Body["request"]!["service"]!.GetValue<string>()));
        await Lab.OperationAsync(one, "to be undone", view => view["undo"]?.GetValue<string>() == "route");
        var undone = await BegunAsync(Lab, "", $"/{one}/undo");
        await Lab.OperationAsync(one, "not to be undone again", view => view["undo"] is null);
        Assert.Equal(one, (await Lab.EndedAsync(undone, "succeeded"))["undoes"]!.GetValue<string>());
        Assert.Equal(
            "group", (await Lab.KubectlAsync("-n", "redis", "get", "configmap", "demoapp-route", "-o", "jsonpath={.data.service}")).Output);

        var scaled = await BegunAsync(Lab, """{"kind":"scale","cluster":"demo-clustera","nodes":5}""");
        Assert.Equal("5", await NodesAsync(Lab));
        await Lab.OperationAsync(scaled, "to be undone", view => view["undo"]?.GetValue<string>() == "scale");
        await BegunAsync(Lab, "", $"/{scaled}/undo");
        Assert.Equal("3", await NodesAsync(Lab));

        await BegunAsync(Lab, "", $"/{federated}/undo");
        Assert.Equal(
            "", (await Lab.KubectlAsync("-n", "redis", "get", "svc", "testdb-federated", "--ignore-not-found")).Succeeded().Output);

        // The rec is Running again a moment after the scale has ended.
        await Until.SeenAsync(
            "a break that is allowed", () => Lab.AskAsync(Requests.Break, "?validateOnly=true"), plan => plan.Body["allowed"]!.GetValue<bool>());
        var broken = await BegunAsync(Lab, Requests.Break);
        await Lab.OperationAsync(broken, "to be undone", view => view["undo"]?.GetValue<string>() == "repair");
        var repaired = await BegunAsync(Lab, "", $"/{broken}/undo");
        var result = await Lab.OperationAsync(repaired, "with its result", view => view["result"] is not null);
        Assert.Matches(@"^Repaired in [\d.]+ s\.$", result["result"]!.GetValue<string>());
        await Lab.OperationAsync(broken, "healed", view => view["undo"] is null);
        Assert.Equal(HttpStatusCode.UnprocessableEntity, (await Lab.AskAsync("", $"/{repaired}/undo")).Status);
        Assert.Equal(HttpStatusCode.NotFound, (await Lab.AskAsync("", "/nothing/undo")).Status);
    }

    private static async Task<string> BegunAsync(DemoProgram program, string body, string query = "")
    {
        var ended = await program.EndedAsync(await program.BeginAsync(body, query));
        Assert.True(ended.Status() == "succeeded", ended.ToJsonString());
        return ended.Id();
    }

    private static async Task<string> NodesAsync(DemoProgram program) =>
        (await program.KubectlAsync("-n", "redis", "get", "rec", "demo-clustera", "-o", "jsonpath={.spec.nodes}")).Output;
}
