using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Stories;

namespace DemoApp.Features.Operations.Engine;

/// <summary>
/// Only a person starts a failure on a real cluster. After a stop or a long gap, whoever asked for one may be gone, so what has not caused
/// its failure yet needs a new request. Whatever heals goes on.
/// </summary>
internal static class Unattended
{
    /// <summary>A longer gap is a sleeping laptop or a lost network, and no longer a busy machine.</summary>
    public static readonly TimeSpan MaxGap = TimeSpan.FromSeconds(30);

    public static OperationView Mark(OperationView view) =>
        view.Story is null ? view : view with { Story = view.Story with { WasInterrupted = true } };

    /// <summary>Pauses an interrupted story before its next break. A story on a loop first finishes the round that it is in.</summary>
    public static OperationView PauseBeforeBreak(OperationView view)
    {
        if (view.Story is not { WasInterrupted: true, Next: StoryActs.Healthy or StoryActs.Break, Operation: null } story)
        {
            return view;
        }

        const string Why = "DemoApp was interrupted, and breaks a real cluster only when you say so.";
        return StoryMachine.Pause(view) with { Story = story with { BegunAt = null, NextAt = null, Hurry = false, WaitsFor = Why } };
    }

    /// <summary>Keeps a step from writing. Its write may have arrived without being recorded, and the operation then goes on.</summary>
    public static OperationStep WithoutWrite(OperationStep step) => step.Act is null || step.Command is null ? step : step with
    {
        Act = (context, _) => Task.FromResult(context.World.Diagnose(step.Lane).OpenIncident is null
            ? StepProgress.Failed("DemoApp was interrupted, and does not start a failure on a real cluster by itself")
            : StepProgress.Done("the failure had already begun")),
    };
}
