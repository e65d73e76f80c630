using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Deployment.Rights;
using DemoApp.EndToEnd.Running;
using Xunit;
using static DemoApp.EndToEnd.Operations.RecordedReplica;

namespace DemoApp.EndToEnd.Operations;

/// <summary>
/// Over random sequences of operations, foreign objects, refusals by the API servers and damaged records, an operation writes only what its
/// plan listed, and a reset that succeeded leaves nothing of DemoApp's and everything of others. FailureMatrixTests covers stops and
/// restarts. Seeds from 1 on run for half a minute; DEMOAPP_SEEDS names others, such as "4,5,6".
/// </summary>
[Collection(typeof(MostlyWaiting))]
[FullTier("It runs as many seeds as fit into half a minute.")]
public sealed class PlanPropertyTests(PlanPropertyTests.RecordedLab shared) : IClassFixture<PlanPropertyTests.RecordedLab>
{
    private const int Moves = 3;
    private const string Ours = "app.kubernetes.io/managed-by=demoapp";

    private static readonly TimeSpan Budget = TimeSpan.FromSeconds(30);
    private static readonly string[] ReplicaSettings = ["--Operations:Deadline=30s", "--Operations:Lease=3s"];
    private static readonly string[] Clusters = [Home, Remote];

    private static readonly HttpStatusCode[] Refusals =
        [HttpStatusCode.Forbidden, HttpStatusCode.Conflict, HttpStatusCode.UnprocessableEntity, HttpStatusCode.InternalServerError];

    /// <summary>CLUSTER stands for a random one.</summary>
    private static readonly string[] Operations =
    [
        """{"kind":"break","clusters":["CLUSTER"],"confirm":"CLUSTER"}""",
        """{"kind":"repair","cluster":"CLUSTER"}""",
        """{"kind":"federate"}""",
        """{"kind":"unfederate"}""",
        """{"kind":"route","cluster":"CLUSTER","service":"group"}""",
        """{"kind":"route","service":"testdb"}""",
        """{"kind":"killPods","cluster":"CLUSTER","pods":1}""",
        """{"kind":"scale","cluster":"CLUSTER","nodes":5,"confirm":"CLUSTER"}""",
        """{"kind":"fault","clusters":["CLUSTER"],"fault":"slow"}""",
        """{"kind":"fault","clusters":["CLUSTER"],"fault":"linkCut"}""",
        """{"kind":"fault","clusters":["CLUSTER"],"fault":"silent","confirm":"CLUSTER"}""",
        """{"kind":"endFault","clusters":["CLUSTER"]}""",
        """{"kind":"reset"}""",
    ];

    /// <summary>Objects of other teams: an experiment on their own pods, a paused one on the database, and a Service with our name.</summary>
    private static readonly (string Name, string Manifest)[] Foreign =
    [
        ("networkchaos/billing", """
            {apiVersion: chaos-mesh.org/v1alpha1, kind: NetworkChaos, metadata: {name: billing},
             spec: {action: delay, delay: {latency: 10ms}, mode: all, selector: {labelSelectors: {app: billing}}}}
            """),
        ("podchaos/paused", """
            {apiVersion: chaos-mesh.org/v1alpha1, kind: PodChaos,
             metadata: {name: paused, annotations: {experiment.chaos-mesh.org/pause: "true"}},
             spec: {action: pod-kill, mode: one, selector: {labelSelectors: {redis.io/role: node}}}}
            """),
        ("service/testdb-federated", "{apiVersion: v1, kind: Service, metadata: {name: testdb-federated}, spec: {ports: [{port: 80}]}}"),
    ];

    [Fact]
    public async Task Operations_InAnyOrder_WriteOnlyWhatTheirPlansList()
    {
        var (chosen, clock) = (Environment.GetEnvironmentVariable("DEMOAPP_SEEDS"), Stopwatch.StartNew());
        var seeds = chosen?.Split(',').Select(seed => int.Parse(seed, null))
            ?? Enumerable.Range(1, 1000).TakeWhile(seed => seed == 1 || clock.Elapsed < Budget);
        foreach (var seed in seeds)
        {
            Log($"seed {seed}, after {clock.Elapsed.TotalSeconds:0} s");
            await RunSeedAsync(seed);
        }
    }

    private async Task RunSeedAsync(int seed)
    {
        var random = new Random(seed);
        var (lab, replica) = (shared.Program, await shared.StartReplicaOnceAsync());
        var foreign = new HashSet<(string Cluster, string Name)>();
        for (var move = 0; move < Moves; move++)
        {
            if (random.Next(5) == 0)
            {
                await CreateAsync(Pick(Clusters), Pick(Foreign));
            }
            else
            {
                await RunAsync(PickOperation(), random.Next(3) == 0 ? (random.Next(1, 4), Pick(Refusals)) : default);
            }
        }

        await Until.SeenAsync("an operation that may start", () => DamageRecordAsync(replica, PickOperation()), ran => ran);
        await RunAsync(Requests.Reset, (random.Next(1, 4), Pick(Refusals)));
        Assert.True(await RunAsync(Requests.Reset, default), "A reset that nothing refuses must succeed.");

        // The next seed must find the lab as it would alone.
        foreach (var (cluster, name) in foreign)
        {
            (await lab.KubectlAsync("--context", cluster, "-n", "redis", "delete", name)).Succeeded();
        }

        T Pick<T>(T[] choices) => choices[random.Next(choices.Length)];

        string PickOperation() => Pick(Operations).Replace("CLUSTER", Pick(Clusters), StringComparison.Ordinal);

        async Task CreateAsync(string cluster, (string Name, string Manifest) one)
        {
            var file = Path.Combine(lab.Folder, "foreign.yaml");
            await File.WriteAllTextAsync(file, $"---\n{one.Manifest}", TestContext.Current.CancellationToken);
            var answer = await lab.KubectlAsync("--context", cluster, "-n", "redis", "create", "-f", file);
            Log($"{cluster}: {answer.Output}{answer.Error}");
            if (!answer.Error.Contains("already exists", StringComparison.Ordinal))
            {
                answer.Succeeded();
                foreign.Add((cluster, one.Name));
            }
        }

        async Task<bool> RunAsync(string request, (int Nth, HttpStatusCode Status) refusal)
        {
            var succeeded = await CheckWritesAsync(replica, request, refusal);
            if (succeeded && request == Requests.Reset)
            {
                await CheckLeftoversAsync(lab, foreign);
            }
            return succeeded;
        }
    }

    /// <summary>Damages an operation's record while the API servers hold its writes. It has to end all the same.</summary>
    /// <returns>False if the operation was refused.</returns>
    private static async Task<bool> DamageRecordAsync(RecordedReplica replica, string request)
    {
        var (ct, released) = (TestContext.Current.CancellationToken, new TaskCompletionSource());
        foreach (var recorder in replica.Recorders.Values)
        {
            recorder.Refuse = write =>
            {
                (IsBookkeeping(write) ? Task.CompletedTask : released.Task).Wait(Until.Timeout, ct);
                return null;
            };
        }

        var started = await replica.Program.AskAsync(request);
        if (started.Status != HttpStatusCode.Accepted)
        {
            return false;
        }

        var id = started.Body.Id();
        await replica.Lab.KubectlAsync(
            "-n", "redis", "patch", "configmap", $"demoapp-operation-{id}", "--type=merge", "-p", """{"data":{"origin":"[1]"}}""");
        released.SetResult();
        Log($"{request}, with a damaged record: {(await replica.Program.EndedAsync(id))["result"]}");
        return true;
    }

    /// <param name="refusal">Which of the operation's writes is refused, counted from 1, and how.</param>
    /// <returns>Whether the operation succeeded.</returns>
    private static async Task<bool> CheckWritesAsync(RecordedReplica replica, string request, (int Nth, HttpStatusCode Status) refusal)
    {
        var (demo, count) = (replica.Program, 0);
        foreach (var recorder in replica.Recorders.Values)
        {
            recorder.Writes.Clear();
            recorder.Refuse = write => !IsBookkeeping(write) && Interlocked.Increment(ref count) == refusal.Nth ? refusal.Status : null;
        }

        // On a busy machine, a probe of an API server may time out.
        var (plan, started) = await Until.SeenAsync(
            "reachable clusters", async () => (Plan: await SettledPlanAsync(replica, request), Answer: await demo.AskAsync(request)),
            one => $"{one.Answer.Body["title"]}" != "Cluster not reachable");
        var ended = started.Status == HttpStatusCode.Accepted ? await demo.EndedAsync(started.Body.Id()) : null;

        var writes = replica.Recorders
            .SelectMany(api => api.Value.Writes.Where(write => !IsBookkeeping(write)).Select(write => (Cluster: api.Key, Write: write)))
            .ToArray();
        Log($"{request}, refusing {refusal}: {writes.Length} writes, {ended?["result"] ?? started.Body["detail"]}");
        var planned = ended is null ? [] : plan["writes"]!.AsArray();
        Assert.All(writes, one => Assert.True(planned.Any(write => Covers(write!, one.Cluster, one.Write)), $"Not in {planned}"));
        return ended?.Status() == "succeeded";
    }

    /// <summary>A plan holds for the state that it was made for, so this waits until both programs see the same.</summary>
    private static async Task<JsonNode> SettledPlanAsync(RecordedReplica replica, string request)
    {
        await Until.SeenAsync(
            "clusters at rest, seen alike by both programs",
            async () => (Lab: await StateAsync(replica.Lab), Replica: await StateAsync(replica.Program)),
            seen => seen.Lab == seen.Replica && !seen.Lab.Contains("Recovering", StringComparison.Ordinal));
        return (await replica.Program.AskAsync(request, "?validateOnly=true")).Body;

        static async Task<string> StateAsync(DemoProgram program)
        {
            var clusters = JsonNode.Parse(await program.Http.GetStringAsync("/api/v1/clusters", TestContext.Current.CancellationToken))!;
            return string.Join("; ", clusters.AsArray().Select(cluster => Describe(cluster!)));
        }

        static string Describe(JsonNode cluster)
        {
            var state = $"{cluster["diagnosis"]!["phase"]}" == "Recovering" ? "Recovering" : $"{cluster["database"]!["status"]}";
            return $"{state} {cluster["health"]} {cluster["faults"]!.AsArray().Count} {cluster["pods"]!.AsArray().Count}";
        }
    }

    private static async Task CheckLeftoversAsync(DemoProgram lab, IEnumerable<(string Cluster, string Name)> foreign)
    {
        foreach (var cluster in Clusters)
        {
            Assert.Equal("", await GetAsync(cluster, "networkchaos,podchaos,services", "-l", Ours, "-o", "name"));
            Assert.Equal("", await GetAsync(cluster, "service/testdb", "-o", "jsonpath={.metadata.labels.federation}"));
            Assert.True(await GetAsync(cluster, "configmap/demoapp-route", "-o", "jsonpath={.data.service}") is "" or "testdb");
            Assert.NotEqual("true", await GetAsync(cluster, "rec", cluster, "-o", "jsonpath={.spec.clusterRecovery}"));
        }
        foreach (var (cluster, name) in foreign)
        {
            await GetAsync(cluster, name);
        }

        async Task<string> GetAsync(string cluster, params string[] arguments) =>
            (await lab.KubectlAsync(["--context", cluster, "-n", "redis", "get", .. arguments])).Succeeded().Output;
    }

    private static bool IsBookkeeping(AskedRight write) =>
        write.Resource is "leases" or "events" or "selfsubjectaccessreviews" or "configmaps" && write.Name != "demoapp-route";

    /// <summary>An exec is a GET on the wire, and a create for RBAC.</summary>
    private static bool Covers(JsonNode planned, string cluster, AskedRight write) =>
        $"{planned["cluster"]} {planned["resource"]}" == $"{cluster} {write.Resource}"
        && (write.Resource == "pods/exec" || $"{planned["verb"]}" == write.Verb)
        && (planned["name"] is not { } name || $"{name}" == write.Name);

    private static void Log(string line) => TestContext.Current.TestOutputHelper?.WriteLine(line.Trim());

    public sealed class RecordedLab : SharedLab
    {
        private RecordedReplica? replica;

        /// <summary>Tests call this, because a missing kubectl skips a test but fails a fixture.</summary>
        internal async Task<RecordedReplica> StartReplicaOnceAsync() =>
            replica ??= await FailedFixtures.GuardAsync(nameof(RecordedLab), () => RecordedReplica.StartAsync(Program, ReplicaSettings));

        public override async ValueTask DisposeAsync()
        {
            await (replica?.DisposeAsync() ?? ValueTask.CompletedTask);
            await base.DisposeAsync();
        }
    }
}
