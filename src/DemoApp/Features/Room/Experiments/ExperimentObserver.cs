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
    public ExperimentView? Describe()
    {
        if (runner.Current is not { } trial)
        {
            return null;
        }

        var database = testdb[trial.Shown.Cluster];
        var waits = outages.FindLatest(trial.Shown.Cluster);
        return ExperimentWords.Describe(new(trial.Shown, ReadSample(trial, trial.Shown.Slide))
        {
            Defaults = ReadSample(trial, ExperimentSlide.Defaults),
            Breaker = waits is { HasEnoughRequests: true } ? waits.Shop : null,
            Database = database is { Talks: false, TunnelError: null } ? database.Status : null,
            Databases = FederatedDatabases.Find(trial.Shown.Cluster, states.Current, probes.Current),
            // The room sees the stage, even if a presenter has signed in there.
            IsCauseHidden = story.IsOn,
        });
    }

    private Sample ReadSample(Trial trial, ExperimentSlide slide)
    {
        var phones = trial.Phones.List(slide);
        if (!phones.IsEmpty)
        {
            return new(phones, AreTestClients: false);
        }

        var tests = trial.TestClients.List(slide);
        return new(tests, AreTestClients: !tests.IsEmpty || runner.IsWaiting(Party.TestClients));
    }
}
