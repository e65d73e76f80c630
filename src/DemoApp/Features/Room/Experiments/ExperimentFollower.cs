using DemoApp.Features.Audience;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Background;
using DemoApp.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Follows the last talk with slides on every replica: it opens and closes the connections, and shows the slide.</summary>
internal sealed class ExperimentFollower(
    OperationLog operations, RoomExperiment room, ExperimentRunner runner, TestClients testClients, TestdbOptions testdb,
    IHostApplicationLifetime lifetime, TimeProvider time, ILogger<ExperimentFollower> logger) : IHostedService
{
    private readonly Lock gate = new();
    private readonly ErrorBoundary boundary = new(logger);

    private Dictionary<string, ConnectionSet> own = [];
    private FederatedClients? federated;
    private (ResultStore Phones, ResultStore TestClients)? results;
    private Task closing = Task.CompletedTask;
    private volatile bool hasStopped;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        operations.Changed += OnOperation;
        OnOperation(null);
        return Task.CompletedTask;
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        operations.Changed -= OnOperation;
        hasStopped = true;
        OnOperation(null);
        await closing.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private void OnOperation(Operation? changed)
    {
        lock (gate)
        {
            var talk = operations.Current.FirstOrDefault(operation => operation.Story is { HasSlides: true });
            // A talk that repeats has a new experiment in each round.
            var name = talk is null ? null : AudienceView.Hash($"{talk.Id} {talk.Story!.Round}");
            var story = talk is { IsRunning: true } && !hasStopped ? talk.Story : null;
            var site = testdb.Sites.FirstOrDefault(known => known.Name == story?.Cluster);

            ConnectionSet[] unused = [.. KeepOwnLocked(isWanted: story is not null), .. KeepFederatedLocked(story, site)];
            var trial = site is null ? null : FindTrialLocked(name!, story!.Slide, site.Name);
            if (trial != runner.Current || unused.Length > 0)
            {
                SwitchLocked(trial, unused);
            }
            room.Show(name, trial?.Shown);
        }
    }

    /// <summary>A client that connects during the outage waits up to 20 seconds, and the talk may yet follow any cluster's.</summary>
    /// <returns>The connections that are no longer needed.</returns>
    private ConnectionSet[] KeepOwnLocked(bool isWanted)
    {
        if (!isWanted)
        {
            ConnectionSet[] unused = [.. own.Values];
            own.Clear();
            return unused;
        }
        if (own.Count == 0)
        {
            own = testdb.Sites.ToDictionary(site => site.Name, site => ConnectionSet.OpenOwn(site, time));
        }
        return [];
    }

    /// <returns>The connections that are no longer needed.</returns>
    private ConnectionSet[] KeepFederatedLocked(StoryView? story, SiteConfig? site)
    {
        var wanted = story?.Slides.Any(slide => slide is Slides.OneConnection or Slides.Hedging) == true ? site : null;
        if (federated?.Cluster == wanted?.Name)
        {
            return [];
        }

        var unused = federated;
        federated = wanted is null ? null : new(wanted.Name, ConnectionSet.OpenFederated(wanted, time));
        return unused is null ? [] : [unused.Connections];
    }

    private Trial? FindTrialLocked(string talk, string? slideId, string cluster)
    {
        if (ExperimentSlide.Find(slideId) is not { } slide)
        {
            return null;
        }

        var shown = new ShownExperiment(slide, cluster);
        if (runner.Current is { } current && current.Shown == shown && current.Phones.Talk == talk)
        {
            return current;
        }
        if (results?.Phones.Talk != talk)
        {
            results = (new(talk), new(talk));
        }
        return CreateClientLocked(shown) is { } client ? new(shown, client, results.Value.Phones, results.Value.TestClients) : null;
    }

    /// <returns>Null if an edited record shows a slide that its wait does not list.</returns>
    private Func<Attendee, Task>? CreateClientLocked(ShownExperiment shown)
    {
        var database = own[shown.Cluster].Databases[0];
        return shown.Slide.Id switch
        {
            Slides.Defaults => ForAnybody(ExperimentClients.Defaults(database)),
            Slides.Timeout => ForAnybody(ExperimentClients.Timeout(database)),
            Slides.OneConnection when federated is not null => federated.SendOverOneConnectionAsync,
            Slides.Hedging when federated is not null => federated.SendWithHedgingAsync,
            _ => null,
        };

        static Func<Attendee, Task> ForAnybody(ExperimentClient client) => _ => client(phone: 0);
    }

    private void SwitchLocked(Trial? trial, ConnectionSet[] unused)
    {
        // Closing a connection would fail the requests that still use it, and their phones would keep that result.
        var idle = runner.SwitchTo(trial);
        var stopping = lifetime.ApplicationStopping;
        using var detached = ExecutionContext.SuppressFlow();
        foreach (var connections in unused)
        {
            closing = Task.WhenAll(closing, InBackground("closing the experiment's connections", () => CloseAsync(connections)));
        }
        if (trial is not null)
        {
            _ = InBackground("the experiment's test clients", () => testClients.RunAsync(trial, stopping));
        }

        Task InBackground(string name, Func<Task> work) => Task.Run(() => boundary.RunAsync(name, work, stopping), CancellationToken.None);

        async Task CloseAsync(ConnectionSet connections)
        {
            await idle.WaitAsync(stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await connections.DisposeAsync();
        }
    }
}
