using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Drill;

/// <summary>Keeps the last hint in step with what the learner has changed.</summary>
internal sealed class DrillHints(DrillStore store, ObservedStates states)
{
    public async Task UpdateAsync(DrillRecord drill, CancellationToken ct)
    {
        List<Hint> detours = [];
        try
        {
            // The broken cluster comes last, because its steps may solve the drill.
            foreach (var name in states.Current.Names.OrderBy(name => name == drill.Setup.Cluster))
            {
                var commands = states.Commands(name).Drill;
                var (objects, specs) = (await commands.ReadAsync(ct), await commands.ReadSpecsAsync(ct));
                var scene = new Scene(drill.Setup, states.Current);
                detours.AddRange(new Detours(scene, Incidents.Find(drill.Incident), scene.World.Cluster(name), objects, specs).Find());
            }
        }
        catch (ApiAnswerException)
        {
            // The hint stays as it is until the next check, which also shows that Kubernetes does not answer.
            return;
        }
        store.Update(drill.Id, now => now with { Detours = [.. detours] });
    }
}
