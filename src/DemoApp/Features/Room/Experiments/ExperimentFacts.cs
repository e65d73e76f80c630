using DemoApp.Features.Strategies;
using DemoApp.Platform;
using DemoApp.Redis;

namespace DemoApp.Features.Room.Experiments;

/// <summary>What is known about the shown slide.</summary>
/// <param name="Sample">The results on this slide.</param>
internal sealed record ExperimentFacts(ShownExperiment Shown, Sample Sample)
{
    /// <summary>The results on the slide with the library's defaults.</summary>
    public Sample Defaults { get; init; } = new([], Party.Phones);

    /// <summary>What a client with the shop's timeout and circuit breaker has got in this outage. Null until that is measured.</summary>
    public OutageWait? Breaker { get; init; }

    /// <summary>What the probes say of the cluster's own database. Null if its status does not explain a failure.</summary>
    public TestdbStatus? Database { get; init; }

    /// <summary>Null unless the federated Service has one silent and one serving database.</summary>
    public FederatedDatabases? Databases { get; init; }

    public bool IsCauseHidden { get; init; }
}

/// <summary>The last result of each phone, of each test client, or of each request at a desk.</summary>
internal sealed record Sample(ImmutableArray<ExperimentResult> Results, Party Party)
{
    /// <summary>How long it took until all had ended, in milliseconds. Null unless each has asked until it had a reply.</summary>
    public double? TookMs { get; init; }

    public bool AreTestClients => Party == Party.TestClients;

    public int Count => Results.Length;

    public int Replied { get; } = Results.Count(result => result.Outcome == ExperimentOutcome.Replied);

    public int Failed => Count - Replied;

    /// <summary>What most requests got, and the median wait of those. Null without results.</summary>
    public ExperimentResult? Typical => FindMedian(Replied > Failed ? ExperimentOutcome.Replied : ExperimentOutcome.Failed);

    /// <returns>Null if no request had this outcome.</returns>
    public ExperimentResult? FindMedian(ExperimentOutcome outcome)
    {
        ExperimentResult[] alike = [.. Results.Where(result => result.Outcome == outcome).OrderBy(result => result.WaitedMs)];
        return alike is [] ? null : Percentiles.Median(alike);
    }
}
