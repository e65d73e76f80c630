using System.Collections.Immutable;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Deletes one, two or all database pods of a cluster at once: the lesson of the quorum.</summary>
internal sealed class KillPodsKind : IOperationKind
{
    /// <summary>Marks that nothing was left, though fewer than all were killed. No pod has such a name.</summary>
    private const string Lost = "#lost";

    public string Name => "killPods";

    public string[] Fields => ["cluster", "pods", "confirm"];

    public OperationSubject Subject => OperationSubject.Database;

    public OperationDraft Draft(OperationRequest request, ObservedState world)
    {
        if (string.IsNullOrEmpty(request.Cluster) || request.Pods is null)
        {
            throw new OperationRefusedException(OperationRefusal.Malformed(
                "cluster and pods are required. Example: {\"kind\":\"killPods\",\"cluster\":\"demo-clustera\",\"pods\":1}."));
        }

        var cluster = world.Cluster(request.Cluster);
        var nodes = cluster.Pods.Where(pod => pod.IsNode).ToImmutableArray();
        if (request.Marks is { } begun)
        {
            var isLost = begun.ContainsKey(Lost) || begun.Count >= nodes.Length;
            return new([cluster.Name], [.. Steps(cluster, begun.Remove(Lost), isLost)], []);
        }
        if (request.Pods < 1 || request.Pods > Math.Max(nodes.Length, 1))
        {
            throw new OperationRefusedException(OperationRefusal.NotPossible(
                $"pods must be a whole number from 1 to {nodes.Length}, the number of database pods in {cluster.Name}."));
        }

        var killed = nodes.Take(request.Pods.Value).ToImmutableDictionary(pod => pod.Name, pod => pod.Uid ?? "");
        var loss = QuorumLosses.Of(nodes, killed);
        // What only a recovery brings back must be able to recover.
        var refusal = loss == QuorumLoss.ForGood ? BreakGuard.OfRecovery(cluster) : BreakGuard.OfCluster(cluster);
        var unconfirmed = refusal is null && loss != QuorumLoss.None ? BreakGuard.Unconfirmed([cluster], request.Confirm, world) : null;
        return new(
            [cluster.Name], [.. Steps(cluster, killed, loss == QuorumLoss.ForGood)],
            [.. QuorumLosses.Story(cluster.Name, nodes, killed, world), .. loss == QuorumLoss.None ? [] : DataSource.Warnings([cluster], world)],
            refusal ?? unconfirmed?.Why, unconfirmed?.Name)
        {
            Marks = loss == QuorumLoss.ForGood && killed.Count < nodes.Length ? killed.Add(Lost, "") : killed,
            StopsTestdb = loss != QuorumLoss.None,
        };
    }

    /// <param name="killed">Uids by name: a pod that came back under the same name is another.</param>
    private static IEnumerable<OperationStep> Steps(ClusterSnapshot cluster, ImmutableDictionary<string, string> killed, bool isLost)
    {
        var (name, pods) = (cluster.Name, killed.Keys.Order(StringComparer.Ordinal).ToArray());
        yield return new(
            name, $"{name}: delete {string.Join(", ", pods)}", cluster.Line(["delete", "pod", .. pods, "--wait=false"]))
        {
            Needs = AccessNeeds.DeletePods(pods),
            Act = async (hands, ct) => await hands.Commands.DeletePodsAsync(killed, ct)
                ? StepProgress.Done("accepted by the API server") : StepProgress.Skipped("already gone"),
        };
        if (isLost)
        {
            yield return new(name, $"{name}: testdb stops, for good")
            {
                Look = (world, _) => world.Serves(name) ? StepProgress.Goes("still answers") : StepProgress.Done("seen"),
            };
            yield break;
        }

        yield return new(name, $"{name}: {(killed.Count == 1 ? "the pod is" : "the pods are")} back")
        {
            Look = (world, _) =>
            {
                var back = killed.Count(
                    old => world.Cluster(name).Pods.Any(pod => pod.Name == old.Key && (pod.Uid ?? "") != old.Value && pod.IsReady));
                return back == killed.Count ? StepProgress.Done("seen") : StepProgress.Goes($"{back} of {killed.Count} ready");
            },
        };
        yield return new(name, $"{name}: testdb answers")
        {
            Look = (world, _) => world.Serves(name) ? StepProgress.Done("seen") : StepProgress.Goes("waiting for its first answer"),
        };
    }
}
