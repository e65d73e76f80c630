using DemoApp.Features.Audience;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Background;
using DemoApp.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Follows the last talk on every replica: it opens and closes the connections, and shows the slide.</summary>
internal sealed class ExperimentFollower(
    OperationLog operations, ExperimentRunner runner, TestClients testClients, TestdbOptions testdb, IHostApplicationLifetime lifetime,
    TimeProvider time, ILogger<ExperimentFollower> logger) : IHostedService
{
    private readonly Lock gate = new();
    private readonly ErrorBoundary boundary = new(logger);
    private readonly Dictionary<Destination, AssignedConnections> open = [];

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
            var talk = operations.LastTalk;
            // A talk that repeats has a new experiment in each round.
            var results = runner.KeepResults(talk is null ? null : AudienceView.Hash($"{talk.Id} {talk.Story!.Round}"));
            var story = talk is { IsRunning: true, Story.HasSlides: true } && !hasStopped ? talk.Story : null;

            var unused = KeepOpenLocked(story is null ? [] : [.. FindDestinations(story)]);
            var trial = story is null ? null : FindTrialLocked(story, results!);
            if (trial != runner.Current || unused.Length > 0)
            {
                SwitchLocked(trial, unused);
            }
        }
    }

    private IEnumerable<Destination> FindDestinations(StoryView story)
    {
        var needsFederated = story.Slides.Any(id => ExperimentSlide.Find(id)?.Service == TestdbRoute.Federated);
        foreach (var site in testdb.Sites)
        {
            // A client that connects during the outage waits up to 20 seconds, and the talk may yet follow any cluster's.
            yield return new(site.Name, TestdbRoute.Own);
            if (needsFederated && site.Name == story.Cluster)
            {
                yield return new(site.Name, TestdbRoute.Federated);
            }
        }
    }

    /// <returns>The connections that are no longer needed.</returns>
    private ConnectionSet[] KeepOpenLocked(Destination[] wanted)
    {
        foreach (var destination in wanted.Except(open.Keys).ToArray())
        {
            var site = testdb.Sites.First(known => known.Name == destination.Cluster);
            var isOwn = destination.Service == TestdbRoute.Own;
            open[destination] = new(isOwn ? ConnectionSet.OpenOwn(site, time) : ConnectionSet.OpenFederated(site, time));
        }

        var unused = open.ExceptBy(wanted, pair => pair.Key).ToArray();
        Array.ForEach(unused, pair => open.Remove(pair.Key));
        return [.. unused.Select(pair => pair.Value.Connections)];
    }

    /// <returns>Null unless the story shows a slide of the experiment that has its connections. An edited record may not.</returns>
    private Trial? FindTrialLocked(StoryView story, TalkResults results)
    {
        if (ExperimentSlide.Find(story.Slide) is not { } slide || story.Cluster is not { } cluster
            || !open.TryGetValue(new(cluster, slide.Service), out var connections))
        {
            return null;
        }

        var shown = new ShownExperiment(slide, cluster);
        var isSame = runner.Current is { } current && current.Shown == shown && current.Phones == results.Phones;
        return isSame ? runner.Current : new(shown, connections.CreateClient(slide), results.Phones, results.TestClients);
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

    private sealed record Destination(string Cluster, string Service);
}
