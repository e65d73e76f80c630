using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Engine;

/// <summary>
/// Only a person starts a failure on a real cluster. After a stop or a long gap, whoever asked for one may be gone, so what has not caused
/// its failure yet needs a new request. Whatever heals goes on.
/// </summary>
internal static class Unattended
{
    /// <summary>A longer gap is a sleeping laptop or a lost network, and no longer a busy machine.</summary>
    public static readonly TimeSpan MaxGap = TimeSpan.FromSeconds(30);

    /// <summary>Keeps a step from writing. Its write may have arrived without being recorded, and the operation then goes on.</summary>
    public static OperationStep WithoutWrite(OperationStep step)
    {
        if (step.Act is null || step.Command is null)
        {
            return step;
        }

        return step with { Act = (context, _) => Task.FromResult(CheckFailureHasBegun(context.World, step.Lane)) };
    }

    private static StepProgress CheckFailureHasBegun(ObservedState world, string cluster)
    {
        if (world.Diagnose(cluster).OpenIncident is null)
        {
            return StepProgress.Failed("DemoApp was interrupted, and does not start a failure on a real cluster by itself");
        }

        return StepProgress.Done("the failure had already begun");
    }
}
