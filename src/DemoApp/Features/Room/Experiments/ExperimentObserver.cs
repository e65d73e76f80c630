using DemoApp.Features.Operations.Model;
using DemoApp.Features.Strategies;
using DemoApp.Redis;
using DemoApp.Redis.Probing;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Gathers the facts of the shown slide.</summary>
internal sealed class ExperimentObserver(
    ExperimentRunner runner, TestdbMonitor testdb, EndpointProbes probes, ObservedStates states, OutageHistory outages, HiddenStory story)
{
    /// <returns>Null while no slide of the experiment is shown.</returns>
    public ExperimentView? Describe() => runner.Current is { } trial ? Describe(trial.Shown, slide => ReadSample(trial, slide)) : null;

    public ExperimentView Describe(ShownExperiment shown, Func<ExperimentSlide, Sample> readSample)
    {
        var database = testdb[shown.Cluster];
        var waits = outages.FindLatest(shown.Cluster);
        return ExperimentWords.Describe(new(shown, readSample(shown.Slide))
        {
            Defaults = readSample(ExperimentSlide.Defaults),
            Breaker = waits is { HasEnoughRequests: true } ? waits.Shop : null,
            Database = database is { Talks: false, TunnelError: null } ? database.Status : null,
            Databases = FederatedDatabases.Find(shown.Cluster, states.Current, probes.Current),
            // The room sees the stage, even if a presenter has signed in there.
            IsCauseHidden = story.IsOn,
        });
    }

    private Sample ReadSample(Trial trial, ExperimentSlide slide)
    {
        var phones = trial.Phones.List(slide);
        if (!phones.IsEmpty)
        {
            return new(phones, Party.Phones);
        }

        var tests = trial.TestClients.List(slide);
        return new(tests, !tests.IsEmpty || runner.IsWaiting(Party.TestClients) ? Party.TestClients : Party.Phones);
    }
}
