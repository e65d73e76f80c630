using DemoApp.Features.Audience;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Desk;
using DemoApp.Features.Room.Questions;
using DemoApp.Kubernetes;
using DemoApp.Platform.Background;
using DemoApp.Redis;
using DemoApp.Redis.Probing;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Follows the last talk and the desk on every replica: it opens and closes the connections, and shows the slide.</summary>
internal sealed class ExperimentFollower(
    OperationLog operations, ClusterWatchers clusters, EndpointProbes probes, TestdbMonitor monitor, ObservedStates states,
    PredictionObserver observer, ExperimentRunner runner, TestClients testClients, DeskService desk, TestdbOptions testdb,
    IHostApplicationLifetime lifetime, TimeProvider time, ILogger<ExperimentFollower> logger) : IHostedService
{
    /// <summary>A serving database completes a handshake much sooner, even on a busy machine.</summary>
    private static readonly TimeSpan MaxOpeningTime = TimeSpan.FromSeconds(3);

    private readonly Lock gate = new();
    private readonly ErrorBoundary boundary = new(logger);
    private readonly Dictionary<Destination, AssignedConnections> open = [];

    private Task closing = Task.CompletedTask;
    private volatile bool hasStopped;

    public Task StartAsync(CancellationToken cancellationToken)
    {
        operations.Changed += _ => Follow();
        clusters.Changed += _ => Follow();
        probes.Changed += Follow;
        monitor.Changed += Follow;
        Follow();
        return Task.CompletedTask;
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        hasStopped = true;
        Follow();
        await closing.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <returns>Null if the desk has no connections for that slide.</returns>
    public async Task<Trial?> FindDeskTrialAsync(ExperimentSlide slide, CancellationToken ct)
    {
        // A press may come right after the failover, and a connection that is still opening would pass for a silent one.
        if (slide.Service == TestdbRoute.Federated && FindFirstOpened(slide) is { } opened)
        {
            await Task.WhenAny(opened, Task.Delay(MaxOpeningTime, time, ct));
        }

        lock (gate)
        {
            if (FindOpenLocked(desk.State?.Round.Cluster, slide) is not { } destination)
            {
                return null;
            }

            var results = new ResultStore("desk");
            return open[destination].CreateTrial(new(slide, destination.Cluster), results, results);
        }
    }

    public void Follow()
    {
        lock (gate)
        {
            var talk = operations.LastTalk;
            // A talk that repeats has a new experiment in each round.
            var results = runner.KeepResults(talk is null ? null : AudienceView.Hash($"{talk.Id} {talk.Story!.Round}"));
            var story = talk is { IsRunning: true, Story.HasSlides: true } && !hasStopped ? talk.Story : null;

            var forTalk = story is null ? [] : FindDestinations(story.Cluster, story.Slides.Select(ExperimentSlide.Find));
            var forDesk = !hasStopped && desk.Follow() ? FindDestinations(desk.State?.Round.Cluster, desk.State?.Experiments ?? []) : [];
            var unused = KeepOpenLocked([.. forTalk.Union(forDesk)]);
            var trial = story is null ? null : FindTrialLocked(story, results!, isReopened: unused is not []);
            if (trial != runner.Current || unused.Length > 0)
            {
                SwitchLocked(trial, unused);
            }
        }
    }

    private Task? FindFirstOpened(ExperimentSlide slide)
    {
        lock (gate)
        {
            return FindOpenLocked(desk.State?.Round.Cluster, slide) is { } destination ? open[destination].FirstOpened : null;
        }
    }

    private Destination? FindOpenLocked(string? cluster, ExperimentSlide? slide) =>
        open.Keys.FirstOrDefault(known => known.Cluster == cluster && known.Service == slide?.Service);

    private IEnumerable<Destination> FindDestinations(string? cluster, IEnumerable<ExperimentSlide?> slides)
    {
        var needsFederated = slides.Any(slide => slide?.Service == TestdbRoute.Federated);
        foreach (var site in testdb.Sites)
        {
            // These clients are connected before the outage, as a service is, and the outage may yet be any cluster's.
            yield return new(site.Name, TestdbRoute.Own);
            if (needsFederated && site.Name == cluster && Slide.AcceptsConnections(monitor[site.Name].Status))
            {
                yield return new(site.Name, TestdbRoute.Federated, DescribeEndpoints(site.Name));
            }
        }
    }

    /// <summary>
    /// A connection keeps the endpoint that it got, so those that were opened before a change would show a Service that no longer exists.
    /// What its probes get counts too, because a database that starts or stops has dropped its connections.
    /// </summary>
    private string DescribeEndpoints(string cluster)
    {
        var world = states.Current;
        var addresses = (world.Cluster(cluster).Federated ?? []).Where(endpoint => endpoint.Ready).Select(endpoint => endpoint.Address);
        return string.Join(' ', addresses.Zip(observer.Observe(cluster, world).Endpoints).Order());
    }

    /// <returns>The connections that are no longer needed.</returns>
    private AssignedConnections[] KeepOpenLocked(Destination[] wanted)
    {
        foreach (var destination in wanted.Except(open.Keys).ToArray())
        {
            var site = testdb.Sites.First(known => known.Name == destination.Cluster);
            open[destination] = new(site, destination.Service, time);
        }

        var unused = open.ExceptBy(wanted, pair => pair.Key).ToArray();
        Array.ForEach(unused, pair => open.Remove(pair.Key));
        return [.. unused.Select(pair => pair.Value)];
    }

    /// <returns>Null unless the story shows a slide of the experiment that has its connections. An edited record may not.</returns>
    private Trial? FindTrialLocked(StoryView story, TalkResults results, bool isReopened)
    {
        var slide = ExperimentSlide.Find(story.Slide);
        var destination = FindOpenLocked(story.Cluster, slide);
        if (slide is null || destination is null)
        {
            return null;
        }

        var shown = new ShownExperiment(slide, destination.Cluster);
        var isSame = !isReopened && runner.Current is { } current && current.Shown == shown && current.Phones == results.Phones;
        return isSame ? runner.Current : open[destination].CreateTrial(shown, results.Phones, results.TestClients);
    }

    private void SwitchLocked(Trial? trial, AssignedConnections[] unused)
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

        async Task CloseAsync(AssignedConnections connections)
        {
            await idle.WaitAsync(stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await connections.DisposeAsync();
        }
    }

    /// <param name="Endpoints">The connections are opened anew when this changes.</param>
    private sealed record Destination(string Cluster, string Service, string Endpoints = "");
}
