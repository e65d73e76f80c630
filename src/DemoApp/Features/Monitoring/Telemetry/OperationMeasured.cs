using System.Diagnostics.Metrics;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Telemetry;
using static DemoApp.Platform.Telemetry.Observed;

namespace DemoApp.Features.Monitoring.Telemetry;

/// <summary>Operations that this replica began and ended, by kind; and those that run, whoever runs them.</summary>
internal sealed class OperationMeasured(OperationLog log) : IMeasured
{
    private static readonly OperationStatus[] Ends = [OperationStatus.Succeeded, OperationStatus.Failed, OperationStatus.Cancelled];
    private Counter<long>? started;
    private Counter<long>? ended;

    public void AddTo(Meter meter)
    {
        started = meter.CreateCounter<long>("demoapp.operations.started", null, "Operations started by this replica.");
        ended = meter.CreateCounter<long>(
            "demoapp.operations.ended", null, "Operations ended by this replica: succeeded, failed or cancelled.");
        foreach (var kind in OperationKinds.All)
        {
            // A counter that begins at 0 shows its first increase.
            started.Add(0, Label("kind", kind.Name));
            foreach (var end in Ends)
            {
                ended.Add(0, Label("kind", kind.Name), Label("status", end.Name()));
            }
        }
        meter.Gauge("demoapp.operations.running", null, "Operations running now, on all replicas.",
            () => OperationKinds.All.Select(kind =>
                Of(log.Current.Count(operation => operation.IsRunning && operation.Kind == kind), Label("kind", kind.Name))));
        meter.Gauge("demoapp.operations.stopped", null, "1 while the emergency stop is active.", () => [Of(log.Stop is not null)]);
        log.ChangedHere += OnChanged;
    }

    /// <summary>Told in order: the first of an operation has no step begun, the last is the one that runs no more.</summary>
    private void OnChanged(Operation operation)
    {
        if (!operation.IsRunning)
        {
            ended!.Add(1, Label("kind", operation.Kind.Name), Label("status", operation.Status.Name()));
        }
        else if (operation.IsNew)
        {
            started!.Add(1, Label("kind", operation.Kind.Name));
        }
    }
}
