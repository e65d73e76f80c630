using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Features.Operations.Limits;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Puts the rec of one or more clusters into recovery, and follows it until it runs again.</summary>
internal sealed class BreakKind : IOperationKind
{
    private static readonly string[] States = ["RecoveryReset", "RecoveringFirstPod", "Initializing", "Running"];

    public string Name => "break";

    public string[] Fields => ["clusters", "confirm", "timeLimit", "then"];

    public OperationSubject Subject => OperationSubject.Database;

    public OperationDraft Draft(OperationRequest request, ObservedState world)
    {
        if (request.Clusters is null or { Count: 0 })
        {
            throw new OperationRefusedException(OperationRefusal.Malformed("clusters is empty. Name at least one cluster."));
        }

        var asked = request.Clusters.Distinct().Select(world.Cluster).ToImmutableArray();
        var refusal = asked.Select(BreakGuard.OfRecovery).FirstOrDefault(found => found is not null);
        var unconfirmed = refusal is null ? BreakGuard.Unconfirmed(asked, request.Confirm, world) : null;
        var limit = TimeLimit.Of(request);
        var marks = request.Marks ?? asked.Where(cluster => cluster.Rec?.Generation is not null)
            .ToImmutableDictionary(
                cluster => cluster.Name, cluster => cluster.Rec!.Generation!.Value.ToString(CultureInfo.InvariantCulture));
        return new(
            [.. asked.Select(cluster => cluster.Name)], [.. asked.SelectMany(
                cluster => StepsOf(cluster, GenerationOf(cluster.Name, marks)))],
            [.. Story(asked, world), .. LimitGuard.Story(limit, asked)],
            refusal ?? LimitGuard.Refusal(limit, asked, world) ?? unconfirmed?.Why, unconfirmed?.Name)
        {
            Marks = marks, TimeLimit = limit, StopsTestdb = true,
        };
    }

    private static long? GenerationOf(string cluster, ImmutableDictionary<string, string> marks) =>
        marks.TryGetValue(cluster, out var text) && long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number : null;

    /// <param name="before">
    /// The generation of the rec before the patch: one that has grown tells that the patch is in, also to who did not send it.
    /// </param>
    private static IEnumerable<OperationStep> StepsOf(ClusterSnapshot cluster, long? before)
    {
        var line = cluster.Line(
            "patch", "rec", cluster.Rec?.Name ?? cluster.Name, "--type", "merge", "--patch", """{"spec":{"clusterRecovery":true}}""");
        return States
            .Select((state, phase) => new OperationStep(cluster.Name, $"{cluster.Name}: rec {state}")
            {
                Look = (world, underWay) => Look(world.Cluster(cluster.Name).Rec, phase, underWay, before),
            })
            .Prepend(new OperationStep(cluster.Name, $"{cluster.Name}: patch spec.clusterRecovery", line)
            {
                Needs = AccessNeeds.PatchRec(cluster.Rec?.Name ?? cluster.Name),
                Act = async (hands, ct) =>
                {
                    if (hands.Again && IsPatched(hands.World.Cluster(cluster.Name).Rec, before))
                    {
                        return StepProgress.Skipped("already accepted");
                    }
                    await hands.Commands.RecoverAsync(ct);
                    return StepProgress.Done("accepted by the API server");
                },
            });
    }

    /// <summary>The rec still runs from before until the operator has seen the patch: running ends nothing that had not begun.</summary>
    private static StepProgress Look(RecSnapshot? rec, int phase, bool underWay, long? before)
    {
        var now = Array.IndexOf(States, rec is { IsUp: true } ? "Running" : rec?.State);
        var runs = now == States.Length - 1;
        return (phase, now) switch
        {
            (_, < 0) => StepProgress.Waits("waiting for the operator"),
            _ when phase == now && runs => rec!.ClusterRecovery ? StepProgress.Waits() : StepProgress.Done("seen"),
            _ when phase == now => StepProgress.Goes("seen"),
            (0, _) when runs && !underWay && (rec!.ClusterRecovery || !IsPatched(rec, before)) => StepProgress.Waits("waiting for the operator"),
            _ when now < phase => StepProgress.Waits(),
            _ => underWay ? StepProgress.Done("seen") : StepProgress.Skipped(),
        };
    }

    private static bool IsPatched(RecSnapshot? rec, long? before) => rec?.Generation > before;

    private static ImmutableArray<string> Story(ImmutableArray<ClusterSnapshot> asked, ObservedState world)
    {
        var names = asked.Select(cluster => cluster.Name).ToArray();
        // A page that goes another way finds another cluster's database, as long as there is one.
        var moved = ImpactSummary.Left(names, world).Length == 0
            ? [] : asked.Where(cluster => world.Route(cluster.Name).Service != ClusterConfig.Own).ToArray();
        var failing = asked.Except(moved).ToArray();
        return
        [
            $"The pods of {ImpactSummary.Names(asked)} are deleted at once. Redis there refuses connections{Seen(500)}.",
            "The pods come back one by one, 0/2, 1/2, 2/2. Once the first is ready, Redis accepts connections but never answers"
                + $"{Seen(504)}.",
            "After 30 to 60 s the rec is Running again. testdb stays silent until it is recovered with rladmin.",
            .. moved.Select(cluster =>
                $"The page of {cluster.Name} uses {world.Route(cluster.Name).Service}, so another cluster keeps it up."),
            ImpactSummary.Of(names, world),
            .. DataSource.Warnings(asked, world),
        ];

        string Seen(int status) => failing.Length == 0 ? ""
            : moved.Length == 0 ? $": attendees see {status}" : $": attendees of {ImpactSummary.Names(failing)} see {status}";
    }
}
