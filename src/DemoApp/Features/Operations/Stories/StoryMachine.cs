using System.Collections.Immutable;

namespace DemoApp.Features.Operations.Stories;

/// <summary>
/// Takes a story on by one step: what is seen goes in, the next view and what to start come out. No clock, no hands. An act begins when
/// its pause is over, and starts its operation when nothing forbids it; a paused story starts nothing.
/// </summary>
internal static class StoryMachine
{
    /// <summary>A second press within this time is the same one: buttons of clickers bounce.</summary>
    private static readonly TimeSpan Bounce = TimeSpan.FromSeconds(1);

    /// <summary>Where nobody looks after a story, a reset that has failed is tried again after this long.</summary>
    private static readonly TimeSpan Retry = TimeSpan.FromSeconds(30);

    public static StoryView Begin(StoryRequest order, DateTimeOffset now) =>
        new(StoryActs.Healthy, StoryActs.Healthy, 1, order.Pause?.TotalSeconds, order.Repeat, order.Rehearsal) { NextAt = now };

    /// <summary>Starts nothing more until <see cref="Next"/>. What is on its way goes on.</summary>
    public static OperationView Pause(OperationView view) => view with { Status = OperationView.Paused, Steps = Begun(view.Steps) };

    /// <summary>Says why nothing can be decided now.</summary>
    public static OperationView Wait(OperationView view, string why) => view.Status == OperationView.Paused
        ? view : view with { Story = view.Story! with { WaitsFor = why }, Steps = Begun(view.Steps) };

    /// <summary>Goes on: ends the pause. Pressed while an act is on its way, there is none after it.</summary>
    public static OperationView Next(OperationView view, DateTimeOffset now)
    {
        var (story, playing) = (view.Story!, view with { Status = OperationView.Playing, Steps = Begun(view.Steps) });
        return story.BegunAt is not { } begun ? playing with { Story = story with { NextAt = now, WaitsFor = null } }
            : view.Status == OperationView.Paused || now - begun < Bounce ? playing
            : playing with { Story = story with { Hurry = true } };
    }

    /// <param name="started">The operation of the act that is on its way; null: none.</param>
    /// <param name="refusal">Why what the act wants cannot be started now; null: it can.</param>
    /// <param name="patience">After which an act without an outcome has failed.</param>
    public static (OperationView View, OperationRequest? Start) Step(
        OperationView view, StoryContext look, OperationView? started, string? refusal, TimeSpan patience, DateTimeOffset now)
    {
        var (story, paused) = (view.Story!, view.Status == OperationView.Paused);
        if (story.BegunAt is null)
        {
            if (paused || story.NextAt is not { } due || now < due)
            {
                return (paused || story.WaitsFor is null ? view : view with { Story = story with { WaitsFor = null } }, null);
            }
            view = view with { Story = story = story with { BegunAt = now, NextAt = null, WaitsFor = null } };
        }
        if (look.IsOver)
        {
            return (Over(view, look, now), null);
        }
        if (paused && look.Request is not null && story.Operation is null)
        {
            // It has not begun after all.
            return (view with { Story = story with { BegunAt = null, NextAt = null } }, null);
        }
        if (started is { IsRunning: false, Status: not "succeeded" })
        {
            return (Fail(view, started.Result ?? started.Status, now), null);
        }
        if (now - story.BegunAt > patience)
        {
            return (Fail(view, $"Nothing came of it within {patience.TotalMinutes:0.#} minutes. {refusal ?? look.Detail}", now), null);
        }
        if (look.Request is null || story.Operation is not null)
        {
            return (Tell(view, "running", look.Detail, null), null);
        }
        return refusal is not null
            ? (Tell(view, "pending", refusal, refusal), null)
            : (Tell(view, "running", look.Detail, null), look.Request);
    }

    private static OperationView Over(OperationView view, StoryContext look, DateTimeOffset now)
    {
        var (story, act) = (view.Story!, view.Story!.Next!);
        var seconds = Math.Round((now - story.BegunAt!.Value).TotalSeconds, 1);
        view = Tell(view, look.HasOutcome ? "succeeded" : "skipped", look.Detail, null);
        story = story with
        {
            Act = look.HasOutcome ? act : story.Act,
            Took = look.HasOutcome ? [.. story.Took.Where(time => time.Act != act), new(act, seconds)] : story.Took,
        };
        // What follows a break happens by itself, and nobody waits for what was left out.
        var goesOn = act == StoryActs.Break || !look.HasOutcome;
        return StoryActs.After(act) is { } next ? Turn(view, story, next, goesOn, now)
            : !story.Repeat ? End(view, story, "succeeded", now)
            : Turn(view with { Steps = Begun([.. view.Steps.Select(step => step with { Status = "pending", Detail = null })]) },
                story with { Round = story.Round + 1 }, StoryActs.Healthy, goesOn, now);
    }

    /// <summary>An operation without any step begun is one that starts: that is told once.</summary>
    private static ImmutableArray<OperationStepView> Begun(ImmutableArray<OperationStepView> steps) =>
        steps[0].Status == "pending" ? steps.SetItem(0, steps[0] with { Status = "running" }) : steps;

    private static OperationView Turn(OperationView view, StoryView story, string next, bool goesOn, DateTimeOffset now) => view with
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
    /// A presenter decides how to go on. Where nobody is there to do so, the reset brings back what was broken.
    /// </summary>
    private static OperationView Fail(OperationView view, string why, DateTimeOffset now)
    {
        var story = view.Story! with { BegunAt = null, Operation = null, Hurry = false, Attempt = view.Story!.Attempt + 1 };
        var alone = story.Repeat || story.Rehearsal;
        if (!alone)
        {
            return Tell(view with { Status = OperationView.Paused, Story = story }, "pending", why, $"{StoryActs.Title(story.Next!)}: {why}");
        }
        if (story.Next != StoryActs.Reset)
        {
            var last = view.Steps.Length - 1;
            view = Tell(view, "failed", why, null);
            return view with
            {
                Steps = [.. view.Steps.Select((step, n) => n < last && step.Status == "pending" ? step with { Status = "skipped" } : step)],
                Story = story with { Next = StoryActs.Reset, NextAt = now, WaitsFor = null },
            };
        }
        return story.Repeat
            ? Tell(view with { Story = story with { NextAt = now + Retry } }, "pending", why, why)
            : End(Tell(view, "failed", why, null), story, "failed", now);
    }

    private static OperationView End(OperationView view, StoryView story, string status, DateTimeOffset now) => view with
    {
        Status = status,
        FinishedAt = now,
        Story = story with { Next = null, NextAt = null, BegunAt = null, Operation = null, WaitsFor = null },
    };

    private static OperationView Tell(OperationView view, string status, string detail, string? waitsFor)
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
