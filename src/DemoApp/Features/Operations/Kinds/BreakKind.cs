using System.Collections.Immutable;
using System.ComponentModel;
using System.Globalization;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Stories;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Starts a cluster recovery in one or more clusters, and follows each rec until it is Running again.</summary>
internal sealed record BreakKind() : OperationKind<BreakRequest>(Id)
{
    public const string Id = "break";
    public const string Then = $"what starts at the timeLimit: {RepairKind.Id} or {FederateKind.Id}.";

    private static readonly string[] States = [.. RecSnapshot.RecoveryStates, "Running"];

    public override string Description => "a full outage. All database pods restart, and testdb then needs a repair.";

    public override OperationSubject Subject => OperationSubject.Database;

    public override string Act => StoryActs.Break;

    public override string Cause => "An unfinished cluster recovery";

    public override IEnumerable<Explanation> Explanations =>
    [
        new(Name, "full outage")
        {
            Break = ActExplanation.Outage(
                "Redis Enterprise needs most of its nodes. With no pod there is no quorum.", "The shop fails with 500."),
            Watch = ActExplanation.Outage(
                "Kubernetes recreates the pods, and soon every check is green. But the operator recovers only the cluster. "
                    + "The database stays down until it is repaired, which only auto_recovery does without a person.",
                "If a pod accepts connections meanwhile, 500 turns into 504."),
            Federate = ActExplanation.FailOver,
            Repair = new(
                "rladmin recover takes the database's data from disk or from the other clusters. The database then answers again."),
        },
    ];

    public override bool CanUndo => true;

    public override OperationVerbs Verbs(string clusters) =>
        new($"Break {clusters}", $"Breaking {clusters}", $"Finished breaking {clusters}");

    public override OperationRequest Example(IReadOnlyList<string> clusters) => new BreakRequest([clusters[0]]);

    public override OperationDraft Draft(BreakRequest request, ObservedState world)
    {
        var asked = request.Clusters.Distinct().Select(world.Cluster).ToImmutableArray();
        var limit = request.Limit;
        var marks = request.Marks ?? asked.SelectMany(Baseline.ToMarks).ToImmutableDictionary();
        return new(
            [.. asked.Select(cluster => cluster.Name)],
            [.. asked.SelectMany(cluster => Steps(cluster, Baseline.From(cluster.Name, marks)))],
            [.. Plan(asked, world), .. LimitGuard.Plan(limit, asked, world)],
            asked.Select(BreakGuard.OfRecovery).FirstOrDefault(found => found is not null)
                ?? asked.Select(cluster => AddressGuard.TunnelRefusal(cluster, world)).FirstOrDefault(found => found is not null)
                ?? LimitGuard.Refusal(limit, asked, world) ?? BreakGuard.Unconfirmed(asked, request.Confirm, world))
        {
            Marks = marks,
            TimeLimit = limit,
            StopsTestdb = true,
            Starts = [.. LimitGuard.LaterSteps(limit, asked, world)],
        };
    }

    /// <inheritdoc cref="FindUnhealedBreak"/>
    public static DateTimeOffset? FindUnhealed(ImmutableArray<OperationView> operations, string cluster)
    {
        // A running story also remembers a break with kubectl.
        var story = operations.FirstOrDefault(operation => operation.IsRunning && operation.Story?.Cluster == cluster
            && operation.Story is { IsTentative: false, Next: StoryActs.Federate or StoryActs.Repair });
        var last = operations.FirstOrDefault(operation =>
            operation.Subject is OperationSubject.Database or OperationSubject.Everything && operation.Clusters.Contains(cluster));
        return story?.Story!.BrokenAt ?? (last?.Kind is BreakKind ? last.StartedAt : null);
    }

    public override bool IsInEffect(OperationView view, OperationOrigin origin, ObservedState world) =>
        view.Clusters.Any(cluster => !world.IsAvailable(world.Cluster(cluster)));

    /// <summary>A repair changes nothing else, but only a reset heals several clusters, or a rec that is not up.</summary>
    public override OperationRequest Undo(OperationView view, OperationOrigin origin, ObservedState world) =>
        view.Clusters is [var only] && world.Cluster(only).Rec is { IsUp: true, ClusterRecovery: false }
            ? new RepairRequest(only) : ResetKind.Request;

    public override IEnumerable<OperationRequest> Remedies(OperationView view, ObservedState world) => view.TimeLimit?.Then switch
    {
        FederateKind when view.Clusters.All(cluster => world.Route(cluster).Answers) => [],
        FederateKind => FederateKind.PreferredFailovers(view.Clusters, world),
        _ => view.Clusters.Where(cluster => !world.Serves(cluster)).Select(cluster => new RepairRequest(cluster)),
    };

    protected override string Success(OperationView view, string time) => view.Clusters.Length > 1
        ? $"The clusters are back after {time}. Repair each database that has not returned with its cluster."
        : $"The cluster is back after {time}. Repair its database if that has not returned with it.";

    private static IEnumerable<OperationStep> Steps(ClusterSnapshot cluster, Baseline before)
    {
        var name = cluster.Name;
        yield return new(name, "patch-recovery", $"{name}: patch spec.clusterRecovery", RecoverySteps.PatchLine(cluster))
        {
            Needs = AccessNeeds.PatchRec(cluster.Rec?.Name ?? name),
            Act = async (context, _) =>
            {
                if (context.Again && context.World.Cluster(name).Rec?.Generation > before.Generation)
                {
                    return StepProgress.Skipped("already accepted");
                }

                // An aborted request could still arrive after the rollback has looked.
                await context.Commands.RecoverAsync(CancellationToken.None);
                return StepProgress.Accepted;
            },

            // The operator may have begun without having said so yet, so only a person can decide to clear the flag.
            Rollback = async (context, ct) => (await context.CatchUpWithRecAsync(name, ct)).Rec is { IsUp: true, ClusterRecovery: true }
                ? $"spec.clusterRecovery is still set in {name}, so its operator can start the recovery at any time" : null,
        };
        foreach (var (phase, state) in States.Index())
        {
            yield return new(name, $"rec-{state}", $"{name}: rec {state}")
            {
                Timeout = phase == 0 ? RecoverySteps.OperatorReaction(cluster) : null,
                Obstacle = Obstacles.Pods(name),
                Check = (world, underWay) => Check(world, name, phase, underWay, before),
            };
        }
    }

    /// <summary>The rec stays Running until the operator has seen the patch, so Running alone does not end the recovery.</summary>
    private static StepProgress Check(ObservedState world, string name, int phase, bool underWay, Baseline before)
    {
        var rec = world.Cluster(name).Rec;
        var now = Array.IndexOf(States, rec is { IsUp: true } ? "Running" : rec?.State);
        var runs = now == States.Length - 1;
        return (phase, now) switch
        {
            (_, < 0) => StepProgress.Waits("waiting for the operator"),
            _ when phase == now && runs => rec!.ClusterRecovery ? StepProgress.Waits() : StepProgress.Seen,
            _ when phase == now => StepProgress.Goes("the operator is at work"),
            (0, _) when runs && !underWay && (rec!.ClusterRecovery || !(rec.Generation > before.Generation)) =>
                StepProgress.Waits("waiting for the operator"),

            // The flag is gone, and no recovery was seen. Either the watch has missed all of it, or it never began.
            (0, _) when runs && !underWay && (before.Pod is null ? world.Serves(name) : world.Cluster(name).Pods.Any(before.IsPod)) =>
                StepProgress.Reverted("spec.clusterRecovery", name),
            _ when now < phase => StepProgress.Waits(),
            _ => underWay ? StepProgress.Seen : StepProgress.Skipped(),
        };
    }

    private static ImmutableArray<PlanLine> Plan(ImmutableArray<ClusterSnapshot> asked, ObservedState world)
    {
        var names = asked.Select(cluster => cluster.Name).ToArray();
        var database = Wording.DatabaseName(asked);
        // A shop on another route fails over, as long as that route leads to another cluster's database that serves.
        var away = ImpactSummary.Left(names, world).Length == 0
            ? [] : asked.Where(cluster => world.Route(cluster.Name).Service != ClusterConfig.Own).ToArray();
        var stranded = away
            .Where(cluster => world.Route(cluster.Name).Service == ClusterConfig.Federated && !cluster.HasFederatedPeer).ToArray();
        var rerouted = away.Except(stranded).ToArray();
        var failing = asked.Except(rerouted).ToArray();
        string[] afterwards = world.IsLab
            ?
            [
                $"The pods come back one by one. Once the first is ready, {database} accepts connections but never "
                    + $"responds{AttendeesSee("504")}.",
                $"The cluster is back after {Math.Ceiling(30 * world.Pace)} to {Math.Ceiling(60 * world.Pace)} s. "
                    + $"{database} stays silent until you repair it.",
            ]
            :
            [
                $"The pods come back. {database} may keep refusing connections, or stay silent{AttendeesSee("500 or 504")}.",
                $"The cluster is back after about 3 to 5 minutes. {database} stays down until you repair it, unless auto_recovery is on.",
            ];
        return
        [
            $"Deletes all database pods in {Wording.Clusters(asked, world)}. {database} refuses connections{AttendeesSee("500")}.",
            .. afterwards,
            .. rerouted.Select(cluster => $"The shop in {cluster.Name} fails over via {world.Route(cluster.Name).Service}."),
            .. stranded.Select(FederationSteps.NoPeerWarning),
            ImpactSummary.Of(names, world),
            .. PlanLine.Warnings(AddressGuard.SharedDatabase(world)),
            .. PlanLine.Warnings(world.Clusters.Select(cluster => AddressGuard.NeverAnswered(cluster, world))),
            .. DataSource.Warnings(asked, world),
        ];

        string AttendeesSee(string status) => failing.Length == 0 ? ""
            : rerouted.Length == 0 ? $": attendees see {status}" : $": attendees in {ImpactSummary.Names(failing)} see {status}";
    }

    /// <summary>The state before the patch, by which any replica can tell later what has happened.</summary>
    /// <param name="Generation">The rec's generation, which the patch raises.</param>
    /// <param name="Pod">The uid of a database pod, which a recovery replaces.</param>
    private sealed record Baseline(long? Generation, string? Pod)
    {
        public static Dictionary<string, string> ToMarks(ClusterSnapshot cluster) => new()
        {
            [cluster.Name] = $"{cluster.Rec?.Generation}",
            [$"{cluster.Name}/pod"] = Quorum.Of(cluster).Pods.FirstOrDefault()?.Uid ?? "",
        };

        public static Baseline From(string cluster, ImmutableDictionary<string, string> marks) => new(
            long.TryParse(marks.GetValueOrDefault(cluster), CultureInfo.InvariantCulture, out var generation) ? generation : null,
            marks.GetValueOrDefault($"{cluster}/pod") is { Length: > 0 } uid ? uid : null);

        public bool IsPod(PodSnapshot pod) => pod.Uid == Pod;
    }
}

internal sealed record BreakRequest(
    [Description(OperationField.Clusters)] IReadOnlyList<string> Clusters,
    [Description(OperationField.Confirm)] string? Confirm = null,
    [DurationField(OperationField.TimeLimit)] string? TimeLimit = null,
    [Description(BreakKind.Then)] string? Then = null) : OperationRequest, IConfirmable
{
    /// <summary>The constructor parses it, so a <c>with</c> expression does not change it.</summary>
    public TimeLimit? Limit { get; } = (TimeLimit, Then) switch
    {
        (null, null) => null,
        (null, _) or (_, null) => throw OperationRefusedException.Malformed(
            """timeLimit and then must be set together. Example: "timeLimit":"PT2M","then":"repair"."""),
        (var text, FederateKind.Id or RepairKind.Id) => Model.TimeLimit.Parse(text, OperationKinds.Named(Then)),
        _ => throw OperationRefusedException.Malformed($"then is '{Then}'. Use {FederateKind.Id} or {RepairKind.Id}."),
    };
}
