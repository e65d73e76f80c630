using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Kinds.Labs;

/// <summary>Writes back the objects that differ, in one pass. A reset and the end of a drill each have their own objects.</summary>
/// <param name="isRoundDue">Whether a round follows. If not, this is the last pass, unless the lab changes meanwhile.</param>
/// <returns>Done if all objects are back, Waiting with the name of one that is not, or Failed if waiting cannot help.</returns>
internal delegate Task<StepProgress> RestoreObjects(bool isRoundDue, CancellationToken ct);

/// <summary>
/// Restores the lab, even if people change it meanwhile. That takes two kinds of work: writing back objects, and a <em>round</em> of a
/// reset's usual steps, which end faults, recover databases and take back a failover. The objects come first, because the steps would wait
/// in vain for a deleted rec. The loop repeats both until the objects are back and the clusters show no <see cref="StateDrift"/>.
/// </summary>
internal sealed class RestoreLoop(ObservedStates states, OperationOptions options, TimeProvider time)
{
    private const int MaxRounds = 20;
    private const int MaxFailedRounds = 3;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>A round may fail only because the watches do not show a restored object yet.</summary>
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(2);

    private readonly List<string> failures = [];
    private int rounds;

    /// <summary>Receives a line such as "waiting for the rec in a".</summary>
    public Action<string> ReportWait { get; init; } = _ => { };

    /// <summary>Receives each change of a round's steps.</summary>
    public StepReporter ReportStep { get; init; } = (_, _, _) => { };

    /// <summary>How long the objects may take to come back, before or after a round: about five times a rec's start.</summary>
    private TimeSpan MaxWait => options.Deadline / 2;

    /// <returns>Done, or Failed with the reason.</returns>
    public async Task<StepProgress> RunAsync(RestoreObjects restoreObjects, CancellationToken ct)
    {
        var waitingSince = time.GetTimestamp();
        while (true)
        {
            // Somebody else's write from here on outdates this pass and its round.
            var outdated = states.Lab?.NextOutsideWrite ?? CancellationToken.None;

            // One round always runs, because the drift does not show all that the steps remove, such as a fault that is not injected.
            var isRoundDue = rounds == 0 || FindDrift() is not null;
            var objects = await restoreObjects(isRoundDue, ct);
            if (objects.HasFailed)
            {
                return objects;
            }

            if (objects.State == ProgressState.Waiting)
            {
                if (time.GetElapsedTime(waitingSince) > MaxWait)
                {
                    return StepProgress.Failed($"timed out after {Wording.Duration(MaxWait)}, waiting for {objects.Detail}");
                }

                ReportWait($"waiting for {objects.Detail}");
                await Task.Delay(PollInterval, time, ct);
            }
            else if (isRoundDue)
            {
                if (FindReasonToGiveUp() is { } reason)
                {
                    return StepProgress.Failed(reason);
                }

                await RunRoundAsync(outdated, ct);
                waitingSince = time.GetTimestamp();
            }
            else if (FindDrift() is null && !outdated.IsCancellationRequested)
            {
                return StepProgress.Done(null);
            }
            // Otherwise the lab has changed during what was to be the last pass, so another follows at once.
        }
    }

    /// <summary>
    /// Other operations do not count. A break whose program has died stays active until it is adopted, which takes the Leases that a
    /// reset holds.
    /// </summary>
    private string? FindDrift() => StateDrift.Of(states.Current with { AllOperations = [] }).FirstOrDefault();

    private string? FindReasonToGiveUp()
    {
        if (failures.Count == MaxFailedRounds)
        {
            return failures[^1];
        }

        return rounds == MaxRounds ? $"the lab still differs after {MaxRounds} attempts. {FindDrift()}" : null;
    }

    private async Task RunRoundAsync(CancellationToken outdated, CancellationToken ct)
    {
        rounds++;
        if (await RunUsualStepsAsync(outdated, ct) is { } failure)
        {
            failures.Add(failure);
            await Task.Delay(PauseAfterFailure, time, ct);
        }
        else if (FindDrift() is not null)
        {
            // The pause grows, so that a difference which only needs time does not use up the rounds.
            ReportWait("waiting for the clusters");
            await Task.Delay(PollInterval * rounds, time, ct);
        }
    }

    /// <summary>Drafts the steps for the clusters as they are now. Outdated steps are stopped, because they may wait in vain.</summary>
    /// <returns>The first failure; null if the steps have succeeded or were stopped.</returns>
    private async Task<string?> RunUsualStepsAsync(CancellationToken outdated, CancellationToken ct)
    {
        using var round = CancellationTokenSource.CreateLinkedTokenSource(outdated, ct);
        try
        {
            var steps = await ResetKind.DraftUsualStepsAsync(states, ct);
            var reasons = await Lanes.Create(steps, states, ReportStep, time).RunAsync(round.Token);
            return reasons.FirstOrDefault();
        }
        catch (OperationRefusedException e)
        {
            return e.Refusal.Detail;
        }
        catch (OperationCanceledException) when (outdated.IsCancellationRequested && !ct.IsCancellationRequested)
        {
            return null;
        }
    }
}
