using DemoApp.Features.Diagnosis;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Tests.Features.Diagnosis;

/// <summary>Builds the facts of a healthy cluster of three nodes, changed by each word of a text such as "flag silent 0".</summary>
internal static class Facts
{
    public static ClusterFacts Parse(string words, string name = "a") => words.Split(' ', StringSplitOptions.RemoveEmptyEntries).Aggregate(
        new ClusterFacts(
            name, new(name, "Running", "Valid", false), Pods(name, 3), TestdbStatus.Serving, TestdbRoute.Own, TestdbStatus.Serving)
        {
            IsCurrent = true,
            ArePodsVisible = true,
        },
        (facts, word) => word switch
        {
            "ok" => facts,
            "flag" => facts with { Rec = facts.Rec! with { ClusterRecovery = true } },
            "silent" => facts with { Database = TestdbStatus.Silent, Shop = TestdbStatus.Silent },
            "refused" => facts with { Database = TestdbStatus.Refused, Shop = TestdbStatus.Refused },
            "unprobed" => facts with { Database = TestdbStatus.Unknown, Shop = TestdbStatus.Unknown },
            "rerouted" => facts with { Route = TestdbRoute.Group, Shop = TestdbStatus.Serving },
            "errors" => facts with { HasAccessProblem = true },
            "empty" => facts with { IsServiceEmpty = true },
            "blind" => facts with { IsCurrent = false, ArePodsVisible = false },
            "left-broken" => facts with { WasLeftBroken = true },
            "partition" => facts with { Faults = [NetworkFaults.Silent], IsBlocked = true },
            NetworkFaults.Slow or NetworkFaults.LinkCut or NetworkFaults.Other => facts with { Faults = [word] },
            "rollout" => facts with { Quorum = new(3, facts.Quorum.Pods.SetItem(2, facts.Quorum.Pods[2] with { Revision = "2" })) },
            "growing" => facts with { Quorum = new(5, facts.Quorum.Pods) },
            "0" or "1" or "2" => facts with { Quorum = Pods(name, word[0] - '0') },
            _ => facts with { Rec = facts.Rec! with { State = word } },
        });

    private static Quorum Pods(string name, int ready) =>
        new(3, [.. Enumerable.Range(0, ready)
            .Select(n => new PodSnapshot($"{name}-{n}", "2/2", "Running", "0", "1m", null) { IsNode = true })]);
}
