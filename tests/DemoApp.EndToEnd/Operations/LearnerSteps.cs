namespace DemoApp.EndToEnd.Operations;

/// <summary>Something that a learner does before the remedy, as a script for <see cref="PlayedDrill.RunAsync"/>.</summary>
/// <param name="Incidents">The incidents in which it can be done, with this result; all if none is named.</param>
internal sealed record LearnerStep(string Script, params int[] Incidents)
{
    /// <summary>What the debrief has to list as damage; null for a harmless step.</summary>
    public string? Damage { get; init; }

    /// <summary>Whether the remedy cannot work afterwards, so that the learner gives up.</summary>
    public bool IsFatal { get; init; }

    public bool Fits(int incident) => Incidents.Length == 0 || Incidents.Contains(incident);
}

/// <summary>The steps that drills are played with. Many harmless ones are a harmful one done briefly, or in another place.</summary>
internal static class LearnerSteps
{
    /// <summary>The test stores this key before each drill.</summary>
    public const string Key = "customer:1";

    private const string Redis = "healthy exec $H-0 -- redis-cli -h testdb -p 11069";
    private const string Filler = $"$({Redis} keys '*' | grep -v -e ^demoapp: -e ^shop: -e ^{Key})";

    /// <summary>A drill allows an interruption of 4 s, and its checks may see one 2 s shorter than it was.</summary>
    private const string Linger = "sleep 8";

    /// <summary>kubectl may wait forever for a pod that comes back under its name (kubernetes/kubernetes#135562).</summary>
    private const string DeletePod = "delete pod --wait=false";

    private const string NodesReady =
        """until [ "$(healthy get pods -l redis.io/role=node --no-headers | grep -c '2/2 *Running')" = 3 ]; do sleep 0.2; done""";

    private const string ShopGone = "broken wait pod -l app.kubernetes.io/name=demoapp --for=delete";

    private const string Recovered = "broken wait rec/$B --for=jsonpath={.spec.clusterRecovery}=false";

    /// <summary>In a rolling update, a deleted pod would come back without the change.</summary>
    private const string OnDelete = """broken patch sts/$B -p '{"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}'""";

    private const string UntilScheduled =
        $"broken {DeletePod} $B-0; until broken get pods -l redis.io/role=node -o wide | grep lab-node; do sleep 0.2; done";

    private const string Partition = """
        healthy apply -f - <<END
        {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "NetworkChaos", "metadata": {"name": "mine"}, "spec": {"action": "partition",
         "mode": "all", "selector": {"labelSelectors": {"redis.io/role": "node"}}, "duration": "8s"}}
        END

        """;

    public static LearnerStep[] Harmless { get; } =
    [
        new("broken rollout restart deploy/demoapp; healthy rollout restart deploy/demoapp"),
        new("healthy delete pod -l app.kubernetes.io/name=demoapp --wait=false"),
        new("broken scale deploy/demoapp --replicas=0; broken scale deploy/demoapp --replicas=1", 1, 2, 6, 8),
        new($"{Replicas("broken", "demoapp", 0)}; {Linger}; {Replicas("broken", "demoapp", 2)}", 6, 8),
        new($"{Replicas("healthy", "redis-enterprise-operator", 0)}; {Replicas("healthy", "redis-enterprise-operator", 1)}"),
        new($"healthy {DeletePod} -l redis.io/bdb-2; {NodesReady}"),
        new($"broken {DeletePod} -l redis.io/role=node", 2, 5, 7),
        new($"{Redis} set mine 1; {Redis} del mine"),
        new($"{Redis} rename {Key} '{{{Key}}}mine'; {Redis} rename '{{{Key}}}mine' {Key}"),
        new("healthy cordon lab-node; healthy uncordon lab-node"),
        new(Patch("healthy", "redb testdb", """{"spec":{"memorySize":"300MB"}}""")),
        new("broken create secret generic mine -o yaml --dry-run=client | broken apply -f -; broken delete secret mine"),
        new("healthy delete service testdb-headless"),
        new(Tolerate("deploy/demoapp"), 5, 7),
    ];

    /// <summary>Honest attempts after which the incident's own fix is not enough. The last hint has to lead out of them.</summary>
    public static LearnerStep[] Detours { get; } =
    [
        new("broken delete pod -l app.kubernetes.io/name=demoapp", 5, 7),
        new("broken delete pod -l '!redis.io/role'", 5, 7),
        new($"{Replicas("broken", "demoapp", 0)}; {ShopGone}", 1, 2, 5, 6, 7, 8),
        new($"broken delete deploy demoapp; {ShopGone}", 1, 2, 5, 6, 7, 8),
        new("broken cordon lab-node; broken delete pod -l '!redis.io/role'", 1, 2, 6, 8),
        new($"{Replicas("healthy", "redis-enterprise-operator", 0)}; healthy wait pod -l name=redis-enterprise-operator --for=delete"),
        new(Route("testdb-federated", "broken"), 1, 2, 6, 8),
        new(Route("testdb", "broken"), 5),
        new("broken delete configmap demoapp-route"),
        new("broken delete svc testdb-federated", 5),
        new("broken create service clusterip testdb-federated --tcp=6379", 7),
        new("healthy label svc testdb federation=true", 5, 7),
        new("broken set selector svc testdb app=testdb", 1, 2, 8),
        new(Patch("broken", "svc testdb", """{"spec":{"ports":[{"name":"redis","port":6379}]}}"""), 1, 2, 8),
        new($"broken {DeletePod} -l redis.io/role=node; broken wait rec/$B --for=jsonpath={{.status.state}}=Error", 1),
        new(Patch("broken", "rec $B", """{"spec":{"clusterRecovery":true}}"""), 1, 2, 5, 7),
    ];

    public static LearnerStep[] Harmful { get; } =
    [
        new($"{Redis} del demoapp:canary:$DRILL") { Damage = "test writes were deleted" },
        new($"{Redis} unlink {Key}") { Damage = $"{Key} is gone" },
        new($"{Redis} pexpire {Key} 1") { Damage = $"{Key} is gone" },
        new($"{Redis} del {Filler}", 6) { Damage = "The data in" },
        new($"{Redis} set {Filler} x", 6) { Damage = "The data in" },
        new($"{Replicas("healthy", "demoapp", 0)}; {Linger}; {Replicas("healthy", "demoapp", 1)}") { Damage = "had been serving" },
        new($"broken scale deploy/demoapp --replicas=0; {Linger}; broken scale deploy/demoapp --replicas=1", 4)
        {
            Damage = "had been serving",
        },
        new(Partition + Linger) { Damage = "had been serving" },
        new($"{Route("testdb-federated")}; {Linger}; {Route("testdb")}") { Damage = "had been serving" },
        new($"healthy {DeletePod} $H-1 $H-2; {NodesReady}") { Damage = "lost its quorum" },
        new($"{Patch("broken", "rec $B", """{"spec":{"clusterRecovery":true}}""")}; {Recovered}", 3, 4, 6, 8)
        {
            Damage = "lost its quorum",
            IsFatal = true,
        },
        new("healthy delete redb testdb") { Damage = "deleted redb/testdb" },
        new("broken get reaadb testdb -o yaml | broken replace --force -f -") { Damage = "deleted reaadb/testdb" },
        new("healthy get redb testdb -o yaml | sed s/aofEverySecond/disabled/ | healthy apply -f -") { Damage = "lost its persistence" },
        new("broken delete rec $B --wait=false") { Damage = "rec/demo-cluster", IsFatal = true },
        new("broken delete namespace redis --wait=false") { Damage = "namespace/redis", IsFatal = true },
        new("broken delete deploy demoapp; broken wait pod -l app.kubernetes.io/name=demoapp --for=delete")
        {
            Damage = "left without a pod",
            IsFatal = true,
        },
        new(Replicas("broken", "redis-enterprise-operator", 0)) { Damage = "The operator in" },
        new("broken delete pod -l name=redis-enterprise-operator", 5, 7) { Damage = "The operator in" },
        new("broken delete secret $B") { Damage = "Secret" },
        new("broken delete node lab-node", 5, 7) { Damage = "deleted node/lab-node" },
        new(Patch("broken", "node lab-node", """{"spec":{"unschedulable":false}}"""), 5, 7) { Damage = "was uncordoned" },
        new($"{OnDelete}; {Tolerate("sts/$B")}; {UntilScheduled}", 5, 7) { Damage = "a database pod ran on the node" },
    ];

    private static string Patch(string cluster, string target, string json) => $"{cluster} patch {target} --type merge -p '{json}'";

    private static string Replicas(string cluster, string deployment, int count) =>
        Patch(cluster, $"deploy/{deployment}", $$$"""{"spec":{"replicas":{{{count}}}}}""");

    private static string Route(string service, string cluster = "healthy") =>
        Patch(cluster, "configmap demoapp-route", $$$"""{"data":{"service":"{{{service}}}"}}""");

    private static string Tolerate(string workload) =>
        Patch("broken", workload, """{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}""");
}
