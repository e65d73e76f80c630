using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Reports.Documents;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Runs;

/// <summary>
/// When a run begins and ends, and what is noted in between. Pure: no clock, no side effects. A run begins with a deliberate break, or with
/// any failure after everything was seen to be well: a cluster that is still starting is no outage. It ends when everything is well again
/// and no operation is under way, whichever route the shops are on.
/// </summary>
internal static class RunMachine
{
    /// <summary>How long a state must last to be believed.</summary>
    public static readonly TimeSpan Hold = TimeSpan.FromSeconds(2);

    /// <summary>After so long all well, what breaks next is another outage, even if an operation has kept the run open.</summary>
    public static readonly TimeSpan Apart = TimeSpan.FromSeconds(10);

    public static readonly TimeSpan Longest = TimeSpan.FromHours(2);

    public static (RunState State, RunEnd? End) Step(RunState state, RunInput input) => input switch
    {
        RunInput.Started started => Step(state, started),
        RunInput.Turned turned => (Step(state, turned), null),
        RunInput.Looked looked => Step(state, looked),
        RunInput.Restarted restarted => (state with { Interrupted = restarted.Interrupted }, null),
        _ => (state, null),
    };

    private static RunState Step(RunState state, RunInput.Turned turned) => state.Run is { } run
        ? state with { Run = run.With(turned.Site, marks => Noted(marks, turned)) }
        : state with
        {
            Failing = turned.Status < 500 ? state.Failing.Remove(turned.Site)
                : state.Failing.ContainsKey(turned.Site) ? state.Failing : state.Failing.Add(turned.Site, turned),
        };

    private static SiteMarks Noted(SiteMarks marks, RunInput.Turned turned) => turned.Status >= 500
        ? marks.Failed(turned.At, turned.Status)
        : marks.Succeeded(turned.At, turned.Way, TestdbRoute.Own);

    private static (RunState, RunEnd?) Step(RunState state, RunInput.Started started)
    {
        if (!started.Breaks)
        {
            return (state.Run is { } going ? state with { Run = going with { LastOperation = started.Kind } } : state, null);
        }
        RunEnd? end = null;
        if (state is { Run: { Hurt: true } before, WellSince: { } well })
        {
            (end, state) = (new(before, well, EndReason.NextBreak), state with { Run = null });
        }
        if (state.Run is null && (state.IsVerified || started.At >= state.WatchingSince))
        {
            var clusters = string.Join(" and ", started.Clusters);
            var cause = ($"{started.Kind} of {clusters}", started.Kind.DescribeCause(clusters));
            state = Begin(state, started.At, started.Clusters.FirstOrDefault() ?? "", cause, started.By, started.LastEvent);
        }
        return state.Run is not { } run ? (state, end) : (state with
        {
            Run = started.Clusters.Aggregate(run with { LastOperation = started.Kind }, (r, cluster) =>
                r.With(cluster, marks => marks.BrokenAt is null ? marks with { BrokenAt = started.At, IsTold = true } : marks)),
        }, end);
    }

    private static (RunState, RunEnd?) Step(RunState state, RunInput.Looked looked)
    {
        var world = looked.World;
        state = Resume(state, looked);
        RunEnd? end = null;
        if ((state.IsVerified ? world.FirstBroken : PutIntoRecovery(state, world)) is { } broken)
        {
            if (state is { Run: { Hurt: true } before, WellSince: { } well } && world.At - well >= Apart)
            {
                (end, state) = (new(before, well, EndReason.NextBreak), state with { Run = null });
            }
            if (state.Run is null)
            {
                var cause = ($"{broken.Name}: {broken.Why}", $"{broken.Name}: {EventText.Describe(broken.Symptom, broken.Why)}");
                state = Begin(state, world.At, broken.Name, cause, null, looked.LastEvent);
            }
        }
        if (state is { Run: null, Interrupted: null } && world.FirstBroken is null && world.CutOff is { } cutOff)
        {
            state = Begin(state, world.At, cutOff, ($"{cutOff}: replication link cut", null), null, looked.LastEvent);
        }

        var wellSince = world.IsWell ? state.WellSince ?? world.At : (DateTimeOffset?)null;
        state = state with
        {
            WellSince = wellSince,
            IsVerified = state.IsVerified || world.At - wellSince >= Hold,
            // An error that everything was well after is no sign of a later failure.
            Failing = state.Failing.RemoveRange(
                state.Failing.Values.Where(failed => world.IsWell && world.At - failed.At >= Hold).Select(failed => failed.Site)),
            WatchingSince = state.WatchingSince ?? world.At,
            SeenServing = state.SeenServing.Union(world.Clusters.Where(one => one.Serves).Select(one => one.Name)),
        };
        return state.Run is null ? (state, end) : Running(Noted(state, world), world, end);
    }

    /// <summary>Waits for <see cref="Hold"/>, because a healthy database may also look down right after a start.</summary>
    private static RunState Resume(RunState state, RunInput.Looked looked)
    {
        if (state is not { Interrupted: { } before, Run: null, IsVerified: false })
        {
            return state with { Interrupted = null };
        }
        var down = looked.World.Clusters.FirstOrDefault(
            cluster => cluster is { IsImpaired: true, Serves: false } && before.Run.Sites.ContainsKey(cluster.Name));
        var since = down is null ? (DateTimeOffset?)null : before.DownSince ?? looked.At;
        if (down is null || looked.At - since < Hold)
        {
            return state with { Interrupted = before with { DownSince = since } };
        }
        state = state with { Interrupted = null };
        return before.CanContinue
            ? state with { Run = before.Run }
            : Begin(state, since!.Value, down.Name, ($"{down.Name}: already down when DemoApp started", null), null, looked.LastEvent);
    }

    private static ClusterHealth? PutIntoRecovery(RunState state, WorldHealth world) =>
        world.Clusters.FirstOrDefault(cluster => cluster.Symptom == Symptom.RecoveryFlag && state.SeenServing.Contains(cluster.Name));

    private static RunState Noted(RunState state, WorldHealth world) => state with
    {
        Run = world.Clusters.Aggregate(state.Run!, (run, cluster) =>
            cluster.IsImpaired || run.Sites.ContainsKey(cluster.Name)
                ? run.With(cluster.Name, marks => marks.See(cluster, world.At)) : run)
            with { Hurt = state.Run!.Hurt || world.FirstBroken is not null || world.CutOff is not null },
    };

    private static (RunState, RunEnd?) Running(RunState state, WorldHealth world, RunEnd? end)
    {
        var run = state.Run!;
        var isOver = world is { IsWell: true, Busy: false };
        state = state with { OverSince = isOver ? state.OverSince ?? world.At : null };
        // The visitor's first success can arrive after the hold time, and a report without it says that the shop is still down.
        var wait = world.IsShopFailing ? Apart : Hold;
        if (state.OverSince is { } over && world.At - over >= wait)
        {
            var rest = state with { Run = null, OverSince = null };
            return (rest, run.Hurt ? new(run, over, run.LastOperation is ResetKind ? EndReason.Reset : EndReason.Healthy) : end);
        }
        return world.At - run.BeganAt >= Longest
            ? (RunState.Start, new(run, world.At, EndReason.TooLong))
            : (state, end);
    }

    private static RunState Begin(
        RunState state, DateTimeOffset at, string cluster, (string Text, string? Label) cause, string? by, long lastEvent) => state with
    {
        WellSince = null,
        OverSince = null,
        Run = new(
            $"{at.UtcDateTime.ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture)}-{cluster}", at, cause.Text, by, lastEvent,
            state.Failing.Values.Where(failed => at - failed.At < Apart)
                .ToImmutableSortedDictionary(failed => failed.Site, failed => Noted(new SiteMarks(), failed)))
        {
            CauseLabel = cause.Label,
        },
        Failing = state.Failing.Clear(),
    };
}
