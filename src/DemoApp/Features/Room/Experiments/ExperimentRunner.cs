using DemoApp.Features.Audience;

namespace DemoApp.Features.Room.Experiments;

/// <summary>Sends the requests of the shown slide, one at a time for each participant, and records how they ended.</summary>
internal sealed class ExperimentRunner(TimeProvider time)
{
    /// <summary>The library's own timeouts end a request sooner, unless it never gets as far as connecting.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxConnectWait = TimeSpan.FromSeconds(15);

    private readonly Lock gate = new();
    private readonly Dictionary<(Party Party, string Key, ExperimentSlide Slide), Task<EndedRequest>> underWay = [];
    private volatile Trial? current;
    private volatile TalkResults? results;

    /// <summary>Null while no slide of the experiment is shown. Reading never waits, so a fail page can use it.</summary>
    public Trial? Current => current;

    /// <summary>The phones' results in the talk that runs, or else in the last one. Null if there is none.</summary>
    public ResultStore? Results => results?.Phones;

    /// <summary>The results on the shown slide, for the other replicas.</summary>
    public ExperimentShare? Share => current is { } trial ? trial.Phones.CreateShare(trial.Shown.Slide) : null;

    /// <summary>Returns the results of this talk, and forgets those of another.</summary>
    public TalkResults? KeepResults(string? talk)
    {
        lock (gate)
        {
            if (talk != Results?.Talk)
            {
                results = talk is null ? null : new(new(talk), new(talk));
            }
            return results;
        }
    }

    /// <returns>A task that completes when no request uses an earlier trial's client any more.</returns>
    public Task SwitchTo(Trial? trial)
    {
        lock (gate)
        {
            current = trial;
            return Task.WhenAll(underWay.Values);
        }
    }

    public void Merge(IEnumerable<ExperimentShare> published)
    {
        foreach (var share in published)
        {
            current?.Phones.Merge(share);
        }
    }

    public bool IsWaiting(Party party)
    {
        lock (gate)
        {
            return underWay.Keys.Any(sender => sender.Party == party);
        }
    }

    /// <summary>
    /// Begins a request, unless the participant has one under way on this slide. It goes on even if the caller leaves. A page leaves its
    /// request when the slide changes, so one of an earlier slide does not hold up the next.
    /// </summary>
    /// <returns>Null if no slide of the experiment is shown.</returns>
    public PendingRequest? Send(Party party, Attendee sender)
    {
        lock (gate)
        {
            return current is { } trial ? Send(trial, party, sender) : null;
        }
    }

    /// <summary>Does the same for a trial that the room does not see.</summary>
    public PendingRequest Send(Trial trial, Party party, Attendee sender)
    {
        lock (gate)
        {
            if (underWay.TryGetValue((party, sender.Key, trial.Shown.Slide), out var earlier))
            {
                return new(earlier, IsNew: false);
            }

            var request = Task.Run(() => MeasureAsync(trial, party, sender));
            underWay.Add((party, sender.Key, trial.Shown.Slide), request);
            return new(request, IsNew: true);
        }
    }

    private async Task<EndedRequest> MeasureAsync(Trial trial, Party party, Attendee sender)
    {
        await trial.Connect(sender).WaitAsync(MaxConnectWait, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var started = time.GetTimestamp();
        var call = trial.Client(sender).WaitAsync(MaxWait, time);
        await call.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var outcome = call.IsCompletedSuccessfully ? ExperimentOutcome.Replied : ExperimentOutcome.Failed;
        var result = new ExperimentResult(outcome, Math.Round(time.GetElapsedTime(started).TotalMilliseconds, 1));

        var store = party == Party.Phones ? trial.Phones : trial.TestClients;
        store.Add(trial.Shown.Slide, sender.Key, result, time.GetUtcNow().ToUnixTimeMilliseconds());
        lock (gate)
        {
            underWay.Remove((party, sender.Key, trial.Shown.Slide));
        }
        return new(store, trial.Shown.Slide, result);
    }
}

internal enum Party
{
    Phones,
    TestClients,
    Desk,
}

internal sealed record TalkResults(ResultStore Phones, ResultStore TestClients);

/// <param name="Cluster">The requests go to this cluster's Service, whichever shop a phone has open.</param>
internal sealed record ShownExperiment(ExperimentSlide Slide, string Cluster);

/// <summary>A slide of the experiment while it is shown.</summary>
/// <param name="Client">Sends one request for a participant.</param>
/// <param name="Phones">The talk's results, also those of its other slides.</param>
internal sealed record Trial(ShownExperiment Shown, Func<Attendee, Task> Client, ResultStore Phones, ResultStore TestClients)
{
    /// <summary>Ends with the start of the participant's client. That time is no part of a call's wait.</summary>
    public Func<Attendee, Task> Connect { get; init; } = _ => Task.CompletedTask;
}

/// <param name="IsNew">False if this is an earlier request of the same participant.</param>
internal sealed record PendingRequest(Task<EndedRequest> Ended, bool IsNew);

internal sealed record EndedRequest(ResultStore Store, ExperimentSlide Slide, ExperimentResult Result);
