namespace DemoApp.EndToEnd.Operations;

/// <summary>What a participant may do to the lab, as shell scripts in which <c>k</c> is kubectl for the cluster $C.</summary>
internal static class Accidents
{
    public const string FailOver = """
        for other in demo-clustera demo-clusterb; do kubectl --context $other label svc testdb federation=yes; done
        k apply -f k8s/federation/testdb-federated.yaml
        k patch configmap demoapp-route --type merge --patch 'data: {service: testdb-federated}'
        """;

    /// <summary>The lab's own objects. Each can be deleted, labelled and held by a finalizer.</summary>
    private static readonly string[] Objects =
    [
        "rec/$C", "redb/testdb", "reaadb/testdb", "sts/$C", "pod/$C-0", "pod/$C-2", "deploy/demoapp", "deploy/redis-enterprise-operator",
        "deploy/$C-services-rigger", "svc/testdb", "svc/testdb-headless", "svc/$C", "configmap/demoapp-route", "configmap/$C-databases",
        "secret/$C", "sa/$C", "sa/redis-enterprise-operator", "namespace/redis", "node/lab-node", "clusterrolebinding/workshop:viewers",
        "clusterrole/redis-enterprise-view", "crd/redisenterpriseclusters.app.redislabs.com", "crd/networkchaos.chaos-mesh.org",
        "crd/redisenterprisedatabases.app.redislabs.com", "crd/remoteclusterconfigurations.projectcalico.org",
    ];

    private static readonly string[] Edits =
    [
        Patch("rec/$C", """{"spec":{"nodes":5}}"""),
        Patch("rec/$C", """{"spec":{"nodes":4}}"""),
        Patch("rec/$C", """{"spec":{"clusterRecovery":true}}"""),
        Patch("rec/$C", """{"spec":{"clusterRecovery":true,"persistentSpec":{"enabled":false}}}"""),
        Patch("redb/testdb", """{"spec":{"memorySize":"1MB","persistence":"disabled"}}"""),
        Patch("svc/testdb", """{"spec":{"ports":[{"name":"redis","port":6379}]}}"""),
        Patch("svc/testdb-headless", """{"spec":{"type":"ExternalName","externalName":"db.invalid"}}"""),
        Patch("configmap/demoapp-route", """{"data":{"service":"group"}}"""),
        Patch("configmap/demoapp-route", """{"data":{"service":"nonsense"}}"""),
        $"{Patch("rec/$C", """{"status":{"state":"Error"}}""")} --subresource=status",
        "k set selector svc testdb app=testdb",
        "k set image sts/$C bootstrapper=nosuch",
        "k set image deploy/demoapp demoapp=nosuch",
        "k rollout pause deploy/demoapp; k set env deploy/demoapp A=b",
        "k rollout restart sts/$C",
        "k label pod $C-0 redis.io/role-",
        "k label pod -l app.kubernetes.io/name=demoapp redis.io/bdb-2=2",
        "k label node lab-node kubernetes.io/hostname-; k delete pod $C-1 --wait=false",
        "k label svc testdb federation=yes",
        "k scale sts/$C --replicas=0",
        "k scale deploy/demoapp --replicas=0",
        "k scale deploy/redis-enterprise-operator --replicas=3",
        "k cordon lab-node",
        "k cordon lab-node; k delete pods --all --wait=false",
        "k taint node lab-node repair=disk:NoExecute",
        "k delete pod -l redis.io/role=node --wait=false",
        "k delete rec $C --cascade=orphan --wait=false",
        "k delete sts $C --cascade=orphan --wait=false",
        "k delete secrets,configmaps,services --all --wait=false",
        "k run intruder --image=redis --labels=redis.io/bdb-2=2 -- sleep 9999",
        "k create service clusterip testdb-federated --tcp=6379",
        "k exec $C-0 -- redis-cli -h testdb -p 11069 set shop:orders oops",
        "k apply -f k8s/chaos/link-cut.yaml",
        "k apply -f k8s/chaos/testdb-silent.yaml",
        FailOver,
    ];

    public static string Draw(Random random)
    {
        var target = Objects[random.Next(Objects.Length)];
        return random.Next(10) switch
        {
            < 3 => $"k delete {target} --wait=false",
            3 => $"k label {target} team=blue",
            4 => $"{Patch(target, """{"metadata":{"finalizers":["example.com/hold"]}}""")}; k delete {target} --wait=false",
            _ => Edits[random.Next(Edits.Length)],
        };
    }

    private static string Patch(string target, string json) => $"k patch {target} --type merge -p '{json}'";
}
