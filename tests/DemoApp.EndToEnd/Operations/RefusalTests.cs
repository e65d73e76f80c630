using System.Net;
using DemoApp.EndToEnd.Deployment.Rights;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>Operations keep their promises while an API server refuses their writes, or DemoApp is down.</summary>
[Collection(Labs.Clusters)]
[FullTier("It waits for time limits and retries in real time.")]
public sealed class RefusalTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task TimeLimit_WhoseRemedyIsRefused_SaysSo_AndRetriesUntilItIsDone()
    {
        await using var cluster = await UnattendedCluster.StartAsync(Lab);
        var (demo, api) = (cluster.Program, cluster.Api);
        ReadAsPresenter(demo);
        api.Refuse = write => write is { Verb: "delete", Resource: "networkchaos" } ? HttpStatusCode.Forbidden : null;

        var id = await demo.BeginAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"slow","timeLimit":2}""");
        await cluster.ShowsAsync("testdb-slow", "pending");
        await demo.OperationAsync(id, "to block its own limit", fault => fault["timeLimit"]!["retrying"] is not null);
        await cluster.SetPhaseAsync("testdb-slow", "rec-0", "Injected");

        await demo.OperationAsync(
            id, "retrying", fault => $"{fault["timeLimit"]!["retrying"]}".Contains(ApiRecorder.Reason, StringComparison.Ordinal));
        api.Refuse = _ => null;
        await demo.OperationAsync(id, "done", fault => !(bool)fault["timeLimit"]!["inProgress"]!);
        Assert.Empty((await demo.ClusterAsync())["faults"]!.AsArray());
    }

    [Fact]
    public async Task Fault_WithATimeLimit_EndsWhileDemoAppIsDown()
    {
        await using var replica = await RecordedReplica.StartAsync(Lab);
        replica.Recorders[RecordedReplica.Home].Refuse = write => write.Verb == "delete" ? HttpStatusCode.Forbidden : null;
        await replica.Program.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"slow","timeLimit":8}""");

        await replica.Program.InterruptAsync();

        var duration = await Lab.KubectlAsync("-n", "redis", "get", "networkchaos", "testdb-slow", "-o", "jsonpath={.spec.duration}");
        Assert.Equal("8s", duration.Succeeded().Output);
        await Until.SeenAsync("its end", Lab.ClusterAsync, cluster => cluster["faults"]!.AsArray().All(one => !(bool)one!["active"]!));
    }

    [Fact]
    public async Task Repair_WhoseExecIsRefused_GivesTheServersReason()
    {
        await using var replica = await RecordedReplica.StartAsync(Lab);
        ReadAsPresenter(replica.Program);
        await replica.Program.DoAsync(Requests.Break);
        replica.Recorders[RecordedReplica.Home].Refuse = write => write.Resource == "pods/exec" ? HttpStatusCode.Forbidden : null;

        var repair = await replica.Program.EndedAsync(await replica.Program.BeginAsync(Requests.Repair));

        Assert.Equal("failed", repair.Status());
        Assert.Contains(ApiRecorder.Reason, $"{repair["result"]}", StringComparison.Ordinal);
    }

    /// <summary>Outside the lab, a visitor does not get the words of an API server.</summary>
    private static void ReadAsPresenter(DemoProgram program) =>
        program.Http.DefaultRequestHeaders.Authorization = new("Bearer", DemoProgram.Passcode);
}
