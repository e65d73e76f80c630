using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Lessons;

namespace DemoApp.Tests.Features.Talk.Lessons;

/// <summary>Stands in for the shop and the reports, which keep the real clock. Its databases replicate unless they have a fault.</summary>
internal sealed class ModelMeter(ObservedStates states, TimeProvider time) : ILessonMeter
{
    private readonly Lock gate = new();
    private readonly Dictionary<string, long> made = [], sent = [];

    public bool IsBetweenRuns { get; set; } = true;

    /// <summary>Changes the counts that a lesson reads. Null stands for a shop that does not answer.</summary>
    public Func<VisitCounts, VisitCounts?> ChangeCounts { get; set; } = counts => counts;

    public bool HasOutage { get; set; } = true;

    /// <summary>Whether the last outage's report lacks a replica's requests.</summary>
    public bool IsOutageIncomplete { get; set; }

    public Task<bool> VisitAsync(string cluster, CancellationToken ct)
    {
        lock (gate)
        {
            made[cluster] = made.GetValueOrDefault(cluster) + 1;
            return Task.FromResult(true);
        }
    }

    public Task<VisitCounts?> ReadCountsAsync(CancellationToken ct)
    {
        lock (gate)
        {
            var world = states.Current;
            foreach (var name in world.Names.Where(name => world.Diagnose(name).Facts.Faults.IsEmpty))
            {
                sent[name] = made.GetValueOrDefault(name);
            }

            return Task.FromResult(ChangeCounts(new(world.Names.ToImmutableDictionary(
                database => database,
                database => world.Names.ToImmutableDictionary(
                    shop => shop, shop => (shop == database ? made : sent).GetValueOrDefault(shop))))));
        }
    }

    public Task<RunFigures?> ReadLastRunAsync(string cluster, CancellationToken ct) =>
        Task.FromResult<RunFigures?>(new("lesson", time.GetUtcNow(), 0, 0, 0));

    public Task<RunFigures?> FindOutageAsync(string cluster, CancellationToken ct)
    {
        var outage = new RunFigures($"outage in {cluster}", default, 84, 0, 0) { IsIncomplete = IsOutageIncomplete };
        return Task.FromResult(HasOutage ? outage : null);
    }
}
