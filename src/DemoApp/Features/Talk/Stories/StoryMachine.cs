using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Setup;

namespace DemoApp.Features.Talk.Stories;

/// <summary>
/// The story's pure state machine: it maps an observation to the next view and the operation to start. An act begins when its pause ends,
/// and starts its operation once no guard refuses it. A paused story starts nothing.
/// </summary>
internal static class StoryMachine
{
    /// <summary>A second press within this time is ignored, because the buttons of presentation remotes bounce.</summary>
    private static readonly TimeSpan Bounce = TimeSpan.FromSeconds(1);

    /// <summary>During a story the phones refresh every two seconds, so they have shown an outcome after this time.</summary>
    private static readonly TimeSpan Hold = TimeSpan.FromSeconds(3);

    /// <summary>An unattended story retries a failed reset after this delay.</summary>
    private static readonly TimeSpan Retry = TimeSpan.FromSeconds(30);

    public static StoryView Begin(StorySettings request, DateTimeOffset now) =>
        new(StoryActs.Healthy, StoryActs.Healthy, 1, request.Pause?.TotalSeconds, request.Repeat, request.Rehearsal) { NextAt = now };

    /// <summary>Starts nothing more until <see cref="Next"/>. A running operation continues.</summary>
    public static OperationView Pause(OperationView view) => view with { Status = OperationStatus.Paused, Steps = Begun(view.Steps) };

    /// <summary>Undoes <see cref="Pause"/>. A story that waited for the presenter's next press goes on waiting for it.</summary>
    public static OperationView Resume(OperationView view, DateTimeOffset now) =>
        view is { Status: OperationStatus.Paused, Story: { BegunAt: null, NextAt: null, Pause: not null } } ? Next(view, now)
        : view with { Status = OperationStatus.Playing, Steps = Begun(view.Steps) };

    /// <summary>Ends a rehearsal before it has broken anything.</summary>
    public static OperationView FailSetup(OperationView view, SetupReport report, DateTimeOffset now)
    {
        var failures = report.Checks.Where(check => check.Status == CheckStatus.Fail)
            .Select(check => $"{check.Cluster ?? "All clusters"}: {check.Summary} {check.Remedy}");
        var verdict = new StoryCheck("setup", false, $"{string.Join(' ', failures)} Nothing was broken.");
        view = view with { Steps = [.. view.Steps.Select(step => step with { Status = StepStatus.Skipped })] };
        view = SetStep(view, StepStatus.Failed, "The setup check failed.", null);
        return End(view, view.Story! with { Verdict = [verdict] }, OperationStatus.Failed, now);
    }

    /// <summary>Records why the story cannot proceed now.</summary>
    public static OperationView Wait(OperationView view, string why) => view.Status == OperationStatus.Paused
        ? view : view with { Story = view.Story! with { WaitsFor = why }, Steps = Begun(view.Steps) };

    /// <summary>Ends the current pause. During an act, it skips the pause that follows the act.</summary>
    public static OperationView Next(OperationView view, DateTimeOffset now)
    {
        var (story, playing) = (view.Story!, view with { Status = OperationStatus.Playing, Steps = Begun(view.Steps) });
        return story.BegunAt is not { } begun ? playing with { Story = story with { NextAt = now, WaitsFor = null } }
            : view.Status == OperationStatus.Paused || now - begun < Bounce ? playing
            : playing with { Story = story with { Hurry = true } };
    }

    /// <param name="started">The current act's operation, or null.</param>
    /// <param name="refusal">Why the act's operation cannot start now, or null if it can.</param>
    /// <param name="timeout">The time after which an act without an outcome fails.</param>
    public static (OperationView View, OperationRequest? Start) Step(
        OperationView view, StoryContext context, OperationView? started, string? refusal, TimeSpan timeout, DateTimeOffset now)
    {
        var (story, paused) = (view.Story!, view.Status == OperationStatus.Paused);
        if (story.BegunAt is null)
        {
            if (paused || story.NextAt is not { } due || now < due || now < story.HoldUntil)
            {
                return (paused || story.WaitsFor is null ? view : view with { Story = story with { WaitsFor = null } }, null);
            }
            view = view with { Story = story = story with { BegunAt = now, NextAt = null, WaitsFor = null } };
        }
        if (context.IsOver)
        {
            return (CompleteAct(view, context, now), null);
        }
        if (paused && context.Request is not null && story.Operation is null)
        {
            // The story was paused before the act started its operation, so the act counts as not begun.
            return (view with { Story = story with { BegunAt = null, NextAt = null } }, null);
        }
        if (started is { IsRunning: false, Status: not OperationStatus.Succeeded })
        {
            return (Fail(view, started.Result ?? started.Status.Name(), now), null);
        }
        if (now - story.BegunAt > timeout)
        {
            return (Fail(view, $"Timed out after {timeout.TotalMinutes:0.#} minutes. {refusal ?? context.Detail}", now), null);
        }
        if (context.Request is null || story.Operation is not null)
        {
            return (SetStep(view, StepStatus.Running, context.Detail, null), null);
        }
        return refusal is not null
            ? (SetStep(view, StepStatus.Pending, refusal, refusal), null)
            : (SetStep(view, StepStatus.Running, context.Detail, null), context.Request);
    }

    /// <summary>Returns the key of the current act's operation. It is stable across restarts, so no operation starts twice.</summary>
    public static string IdempotencyKey(OperationView view)
    {
        var story = view.Story!;
        var key = $"{view.Id}: round {story.Round}, {story.Next}, attempt {story.Attempt}";
        return story.Rewinds == 0 ? key : $"{key}, rewind {story.Rewinds}";
    }

    /// <summary>Makes an earlier act the next one. A queued press is dropped, because it was meant for another act.</summary>
    public static OperationView Rewind(OperationView view, string act, DateTimeOffset now)
    {
        var index = StoryActs.All.IndexOf(act);
        var story = view.Story! with
        {
            Act = StoryActs.All[index - 1],
            BrokenAt = act == StoryActs.Break ? null : view.Story.BrokenAt,
            HoldUntil = null,
            Hurry = false,
            IsTentative = view.Story.IsTentative && act != StoryActs.Break,
            Rewinds = view.Story.Rewinds + 1,
        };
        return MoveToAct(ClearSteps(view, from: index), story, act, goesOn: act == StoryActs.Watch, now);
    }

    /// <summary>Records how the next act ended, and moves on. The act has not begun if somebody else caused its outcome.</summary>
    public static OperationView CompleteAct(OperationView view, StoryContext context, DateTimeOffset now)
    {
        var act = view.Story!.Next!;
        var story = context.HasOutcome ? RecordOutcome(view.Story, act, now) : view.Story;
        view = SetStep(view, context.HasOutcome ? StepStatus.Succeeded : StepStatus.Skipped, context.Detail, null);
        if (StoryActs.After(act) is { } next)
        {
            // No pause follows a break, whose effects unfold by themselves. A press that met a skipped act counts for the next one.
            var wasDue = act != StoryActs.Watch && (story.BegunAt is not null || story.NextAt <= now);
            return MoveToAct(view, story, next, goesOn: act == StoryActs.Break || (wasDue && !context.HasOutcome), now);
        }
        return story.Repeat
            ? MoveToAct(ClearSteps(view, from: 0), story with { Round = story.Round + 1 }, StoryActs.Healthy, goesOn: false, now)
            : End(view, story, OperationStatus.Succeeded, now);
    }

    private static StoryView RecordOutcome(StoryView story, string act, DateTimeOffset now)
    {
        if (story.BegunAt is { } begun)
        {
            var seconds = Math.Round((now - begun).TotalSeconds, 1);
            story = story with { Took = [.. story.Took.Where(time => time.Act != act), new(act, seconds)] };
        }
        return act switch
        {
            StoryActs.Healthy => story with { Act = act, BrokenAt = null },
            StoryActs.Break => story with { Act = act, BrokenAt = now },
            StoryActs.Reset => story with { Act = act },
            _ => story with { Act = act, HoldUntil = story.Pause is null ? now + Hold : null },
        };
    }

    private static OperationView ClearSteps(OperationView view, int from) => view with
    {
        Steps = Begun([.. view.Steps.Select((step, n) => n < from ? step : step with { Status = StepStatus.Pending, Detail = null })]),
    };

    /// <summary>Marks the first step as running. A view without a begun step would be announced as a new operation again.</summary>
    private static ImmutableArray<OperationStepView> Begun(ImmutableArray<OperationStepView> steps) =>
        steps[0].Status == StepStatus.Pending ? steps.SetItem(0, steps[0] with { Status = StepStatus.Running }) : steps;

    private static OperationView MoveToAct(OperationView view, StoryView story, string next, bool goesOn, DateTimeOffset now) => view with
    {
        Story = story with
        {
            Next = next,
            BegunAt = null,
            Operation = null,
            WaitsFor = null,
            Attempt = 0,
            Hurry = story.Hurry && goesOn,
            NextAt = goesOn || story.Hurry ? now : story.Pause is { } pause ? now.AddSeconds(pause) : null,
        },
    };

    /// <summary>
    /// Pauses the story so that the presenter can decide. An unattended story skips to the reset, which restores what was broken.
    /// </summary>
    private static OperationView Fail(OperationView view, string why, DateTimeOffset now)
    {
        var story = view.Story! with { BegunAt = null, Operation = null, Hurry = false, Attempt = view.Story!.Attempt + 1 };
        var unattended = story.Repeat || story.Rehearsal;
        if (!unattended)
        {
            return SetStep(
                view with { Status = OperationStatus.Paused, Story = story },
                StepStatus.Pending, why, $"{StoryActs.Title(story.Next!)}: {why}");
        }
        if (story.Next != StoryActs.Reset)
        {
            var last = view.Steps.Length - 1;
            view = SetStep(view, StepStatus.Failed, why, null);
            return view with
            {
                Steps = [.. view.Steps.Select((step, n) =>
                    n < last && step.Status == StepStatus.Pending ? step with { Status = StepStatus.Skipped } : step)],
                Story = story with { Next = StoryActs.Reset, NextAt = now, WaitsFor = null },
            };
        }
        return story.Repeat
            ? SetStep(view with { Story = story with { NextAt = now + Retry } }, StepStatus.Pending, why, why)
            : End(SetStep(view, StepStatus.Failed, why, null), story, OperationStatus.Failed, now);
    }

    private static OperationView End(OperationView view, StoryView story, OperationStatus status, DateTimeOffset now) => view with
    {
        Status = status,
        FinishedAt = now,
        Story = story with { Next = null, NextAt = null, BegunAt = null, Operation = null, WaitsFor = null },
    };

    private static OperationView SetStep(OperationView view, StepStatus status, string detail, string? waitsFor)
    {
        var index = StoryActs.All.IndexOf(view.Story!.Next!);
        var step = view.Steps[index] with { Status = status, Detail = detail };
        return view with
        {
            Steps = step == view.Steps[index] ? view.Steps : view.Steps.SetItem(index, step),
            Story = view.Story with { WaitsFor = waitsFor },
        };
    }
}
