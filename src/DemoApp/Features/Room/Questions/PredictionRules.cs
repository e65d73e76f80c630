using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Redis;

namespace DemoApp.Features.Room.Questions;

/// <summary>
/// Decides when each question opens and closes, and which answer the outage gave. The rules have no clock and no I/O, and return an equal
/// prediction if nothing has changed.
/// </summary>
internal static class PredictionRules
{
    /// <summary>A Service needs a moment to get the pod that became ready last.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(2);

    public static ImmutableArray<Prediction> Next(ImmutableArray<Prediction> asked, PredictionFacts facts) => asked switch
    {
        _ when !facts.Cluster.Facts.IsCurrent => asked,
        [] when CanAskPods(facts.Cluster) => [Open(Question.Pods, facts.At)],
        [{ HasEnded: false } pods] => AddConnections(FollowPods(pods, facts), facts),
        [var pods] => AddConnections(pods, facts),
        [var pods, { HasEnded: false } connections] => [pods, FollowConnections(connections, facts)],
        _ => asked,
    };

    /// <summary>Voids what a talk that has stopped can no longer observe.</summary>
    public static ImmutableArray<Prediction> Stop(ImmutableArray<Prediction> asked, DateTimeOffset at) =>
        [.. asked.Select(prediction => prediction.HasEnded ? prediction : Void(prediction, at))];

    private static bool CanAskPods(ClusterDiagnosis cluster) => cluster is { Facts.ArePodsVisible: true, OpenIncident: null };

    private static Prediction FollowPods(Prediction pods, PredictionFacts facts)
    {
        var (cluster, nodes) = (facts.Cluster, facts.Cluster.Nodes);
        var isInRecovery = cluster.OpenIncident is { Recovery: true };
        if (!isInRecovery && !pods.HasLostPods)
        {
            return pods;
        }
        if (facts.HasRemedy || cluster.Facts.IsRerouted)
        {
            return Void(pods, facts.At);
        }

        pods = pods with { HasLostPods = pods.HasLostPods || HasLostPods(cluster) };
        if (!pods.HasLostPods)
        {
            return pods;
        }
        if (nodes.Ready > 0)
        {
            pods = Close(pods, facts.At);
        }
        if (nodes.Ready == 0 || nodes.Ready < nodes.Total)
        {
            return pods with { PodsReadyAt = null };
        }

        pods = pods with { PodsReadyAt = pods.PodsReadyAt ?? facts.At };
        // An idle shop probes rarely, so the last result may be from before the pods were ready.
        return facts.Probe.ObservedAt - pods.PodsReadyAt < SettleTime ? pods : DecidePods(pods, facts);
    }

    /// <summary>The moment without a ready pod may have passed between two observations.</summary>
    private static bool HasLostPods(ClusterDiagnosis cluster)
    {
        var (nodes, incident) = (cluster.Nodes, cluster.OpenIncident!);
        var isWithoutPods = nodes is { Quorum: false, Ready: 0 };
        var wasWithoutPods = nodes.Total > 0 && incident.LostPods >= nodes.Total;
        return isWithoutPods || wasWithoutPods || incident.AwaitedRepair;
    }

    private static Prediction DecidePods(Prediction pods, PredictionFacts facts)
    {
        var observed = facts.Cluster.Facts switch
        {
            // The probe then tells of DemoApp's own connection, or of a network fault, and not of the database.
            { IsTunnelBroken: true } or { IsBlocked: true } => null,
            { Database: TestdbStatus.Serving } => Question.Works,
            { Database: TestdbStatus.Refused } => Question.Refused,
            { Database: TestdbStatus.Silent } => Question.TimesOut,
            _ => null,
        };
        if (observed is null)
        {
            return pods;
        }

        var checks = DatabaseChecks.From(facts.Cluster.Nodes.Total, facts.Probe);
        return Decide(pods, facts.At, observed, PodResult.Describe(observed, checks)) with { Checks = checks };
    }

    private static ImmutableArray<Prediction> AddConnections(Prediction pods, PredictionFacts facts)
    {
        var isSameOutage = facts.Cluster.OpenIncident?.BeganAt <= pods.EndedAt;
        var hasFailedOver = facts.HasFederatedPeer || facts.Cluster.Facts.IsRerouted;
        if (pods.State == PredictionState.Decided && isSameOutage && !hasFailedOver && facts is { WillFederate: true, HasRemedy: false })
        {
            return [pods, Open(Question.Connections, facts.At)];
        }
        return [pods];
    }

    private static Prediction FollowConnections(Prediction connections, PredictionFacts facts)
    {
        var cluster = facts.Cluster.Facts;
        if (facts.HasRemedy || cluster.IsDatabaseServing || cluster.Route == TestdbRoute.Group)
        {
            return Void(connections, facts.At);
        }
        if (!facts.HasFederatedBoth)
        {
            return connections;
        }

        connections = Close(connections, facts.At);
        return facts.Endpoints.Contains(TestdbStatus.Unknown) ? connections : DecideConnections(connections, facts);
    }

    private static Prediction DecideConnections(Prediction connections, PredictionFacts facts)
    {
        var (total, serving) = (facts.Endpoints.Length, facts.Endpoints.Count(status => status == TestdbStatus.Serving));
        if (serving == 0)
        {
            return Decide(connections, facts.At, Question.None, "None got a reply: no ready endpoint of the Service replied.");
        }
        if (serving == total)
        {
            return Decide(connections, facts.At, Question.All, "All got a reply: every ready endpoint of the Service replied.");
        }

        var result = $"Some got a reply: a connection goes to any of the Service's {total} ready endpoints, and only {serving} replied.";
        return Decide(connections, facts.At, Question.Some, result);
    }

    private static Prediction Open(Question question, DateTimeOffset at) => new(question.Id, PredictionState.Open, at);

    private static Prediction Close(Prediction prediction, DateTimeOffset at) =>
        prediction with { State = PredictionState.Closed, ClosedAt = prediction.ClosedAt ?? at };

    private static Prediction Decide(Prediction prediction, DateTimeOffset at, string answer, string result) =>
        prediction with { State = PredictionState.Decided, EndedAt = at, Observed = answer, Result = result };

    private static Prediction Void(Prediction prediction, DateTimeOffset at) =>
        Close(prediction, at) with { State = PredictionState.Void, EndedAt = at, Result = "Not observed this time." };
}
